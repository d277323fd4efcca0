-- needs: corrections/credited_minor corrections/moved_minor
-- The part of an adjustment that the payment's own account pays or receives; suspense takes the rest. `before_minor` and `shared_minor`
-- are what this booking's earlier movements add to the charge and to the account.
-- The account loses what the provider did not charge, but never gains an excess. It pays for what the provider really refunded,
-- and for the chargeback of a late charge that it was given.
-- Of a payment from an account, only a decline has a clear owner. Earlier releases posted everything to suspense, which gets that back.
-- Of a movement that suspense has shared, the account gets back only its own part.
create or replace function tekil.account_share(paid tekil.payment, m tekil.movement, before_minor bigint, shared_minor bigint) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    own constant text[] := array['decline ' || paid.operation_id, 'amount ' || paid.operation_id];
    credited constant bigint := tekil.credited_minor(paid);
    charged constant bigint := tekil.moved_minor(paid.operation_id) + before_minor;
    is_from_account constant boolean := paid.source = 'account' and paid.status = 'Completed';
    borne bigint;
    used_suspense boolean;
begin
    if ((m.kind = 'adjustment' or m.kind = 'chargeback' and paid.status = 'Failed')
        and m.currency = paid.currency and (not is_from_account or m.movement = own[1])) is not true then
        return 0;
    end if;
    select coalesce(-sum(e.amount_minor), 0) - shared_minor, bool_or(e.amount_minor is null) into borne, used_suspense
      from tekil.case_booking b left join tekil.ledger_entry e on e.transaction_id = b.transaction_id and e.account_id = paid.collection_account_id
     where b.operation_id = paid.operation_id and (b.movement = m.movement or own @> array[m.movement, b.movement]);
    if m.movement = any (own) then
        return case when charged + m.amount_minor = 0 and m.amount_minor < 0 and is_from_account then borne - credited
                    when is_from_account then borne
                    else least(least(credited, charged + m.amount_minor) - least(credited, charged), borne) end;
    end if;
    return case when credited > 0 and m.movement ~ 'refund |^amount |^returned |chargebacks ' and not exists (
                     select from tekil.refund f where f.operation_id = paid.operation_id and f.charge_reference is not null
                        and strpos(m.movement, f.refund_id::text) > 0)
                then case when used_suspense then greatest(0, least(m.amount_minor, borne)) else m.amount_minor end else 0 end;
end
$$;
revoke all on function tekil.account_share from public;
