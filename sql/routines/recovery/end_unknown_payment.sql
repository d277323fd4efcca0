-- needs: operations/may_be_under_way ledger/resolution_effect posting/post ledger/system_account operations/end_operations operations/decided_row recovery/ask_for_aliases stages/resolved_move stages/open_step stages/may_be_authorized
-- Ends an Unknown payment by what people have proved, in one transaction: charged (of amount_minor; null: its own amount),
-- not_charged, or for a hold authorized. The state, the record's answer, the reservation, the ledger, the message and the history go together, and
-- the lease epoch rises, so that whoever held it can change nothing any more.
-- Outcomes: done | not_unknown | send_under_way (an attempt is open, or unless charged one may still arrive) | amount.
-- Locks: record, payment, reservation, accounts.
create or replace function tekil.end_unknown_payment(operation_id uuid, resolution text, amount_minor bigint, cause text,
    posted_by text, moment timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.payment;
    decided tekil.finish_row;
    effects tekil.effect_row[];
    open_id constant uuid := tekil.open_step(end_unknown_payment.operation_id);
    taken bigint;
begin
    if resolution not in ('charged', 'not_charged', 'authorized') then
        raise exception 'a payment is resolved as charged, not_charged or authorized' using errcode = '22023';
    end if;
    decided := tekil.decided_row(open_id, null);
    select * into held from tekil.payment p where p.operation_id = end_unknown_payment.operation_id for no key update;
    if coalesce(held.stage, held.status) is distinct from 'Unknown' or tekil.open_step(held.operation_id) <> open_id
       or resolution = 'authorized' and not tekil.may_be_authorized(held.operation_id) then
        return 'not_unknown';
    end if;
    taken := case resolution when 'charged' then coalesce(end_unknown_payment.amount_minor, held.captured_minor, held.amount_minor) end;
    if taken <= 0 then
        return 'amount';
    end if;
    -- A new statement: an attempt that was committed while the lock was waited for is seen.
    if tekil.may_be_under_way(open_id, resolution <> 'charged') then
        return 'send_under_way';
    end if;
    if taken > held.amount_minor then
        perform tekil.system_account('clearing', held.currency, held.provider_id);
        perform tekil.system_account('suspense', held.currency, null);
    end if;
    effects := array(select row (e.operation_id, e.part, e.line, e.account_id, e.amount_minor, e.currency, e.reservation_status)::tekil.effect_row
                       from tekil.resolution_effect(held.operation_id, resolution, taken) e);
    taken := case when taken > held.amount_minor then held.amount_minor else taken end;
    decided.becomes := case when (decided.kind = 'cancellation') <> (resolution = 'not_charged') then 'Failed' else 'Completed' end;
    decided.outcome := resolution;
    decided.code := cause;
    perform tekil.end_operations(array(select decided where decided.was in ('Processing', 'Unknown')), posted_by, null, moment,
        array[jsonb_build_object('chargedMinor', taken)::text],
        array(select tekil.resolved_move(held, resolution, taken, cause) where held.stage is not null), effects);
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts, at)
    values (held.merchant_id, held.idempotency_key, held.operation_id, 'resolved',
            jsonb_strip_nulls(jsonb_build_object('resolution', resolution, 'cause', cause, 'by', posted_by, 'chargedMinor', taken)), moment);
    perform tekil.ask_for_aliases(array[held.operation_id]) where resolution = 'charged' and held.stage is null;
    return 'done';
end
$$;
revoke all on function tekil.end_unknown_payment(uuid, text, bigint, text, text, timestamptz) from public;
grant execute on function tekil.end_unknown_payment(uuid, text, bigint, text, text, timestamptz) to tekil_engine;
