-- What a captured charge posts, decided from rows alone: the payer is debited, the merchant's collection account
-- credited, the reservation finalized. What comes for a collection account that was closed meanwhile goes to suspense.
-- The payer of a token payment is its provider's clearing account, on which nothing is reserved.
-- Parts are 'entry' (signed: credits positive) and 'reservation'.
-- A plan is kept from call to call, which a function of SQL alone would make anew for each batch.
create or replace function tekil.charge_effect(operation_ids uuid[])
    returns table (operation_id uuid, part text, line smallint, account_id bigint, amount_minor bigint, currency text,
                   reservation_status text)
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query
    select p.operation_id, e.part, e.line, e.account_id, e.amount_minor, p.currency, e.reservation_status
      from unnest(operation_ids) as wanted (operation_id)
      join tekil.payment p on p.operation_id = wanted.operation_id
      cross join lateral tekil.account_row(p.collection_account_id) c
      cross join lateral (values
          ('entry', 1::smallint, p.account_id, -coalesce(p.captured_minor, p.amount_minor), null),
          ('entry', 2::smallint,
           case c.status when 'open' then c.account_id
               else (select s.account_id from tekil.account s where s.kind = 'system' and s.purpose = 'suspense'
                        and s.currency = p.currency) end, coalesce(p.captured_minor, p.amount_minor), null),
          ('reservation', null, p.account_id, p.amount_minor, 'Finalized'))
          as e (part, line, account_id, amount_minor, reservation_status)
     where e.part = 'entry' or p.source = 'account';
end
$$;
revoke all on function tekil.charge_effect(uuid[]) from public;
grant execute on function tekil.charge_effect(uuid[]) to tekil_engine;
