-- needs: operations/may_be_under_way ledger/resolution_effect ledger/post_effects ledger/system_account recovery/write_resolution overview/count_transitions evidence/close_contradictions stages/resolve_stages stages/open_step stages/may_be_authorized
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
    nobody constant uuid := '00000000-0000-0000-0000-000000000000';
    open_id constant uuid := tekil.open_step(end_unknown_payment.operation_id);
    taken bigint;
begin
    if resolution not in ('charged', 'not_charged', 'authorized') then
        raise exception 'a payment is resolved as charged, not_charged or authorized' using errcode = '22023';
    end if;
    perform from tekil.idempotency_record r where r.operation_id = open_id for no key update;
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
    -- Before the payment changes: the effect is that of an Unknown one.
    perform tekil.post_effects(array(
        select row (e.operation_id, e.part, e.line, e.account_id, e.amount_minor, e.currency,
                    e.reservation_status)::tekil.effect_row
          from tekil.resolution_effect(held.operation_id, resolution, taken) e), 'resolution', posted_by, moment);
    if held.stage is not null then
        perform tekil.resolve_stages(held, resolution, case when taken > held.amount_minor then held.amount_minor else taken end, cause,
            posted_by, moment);
        return 'done';
    end if;
    perform tekil.write_resolution(held, resolution, least(taken, held.amount_minor), cause, posted_by, moment);
    perform tekil.count_transitions('resolve', '{}', array[held.operation_id], nobody, moment);
    perform tekil.close_contradictions(array[held.operation_id]);
    return 'done';
end
$$;
revoke all on function tekil.end_unknown_payment(uuid, text, bigint, text, text, timestamptz) from public;
grant execute on function tekil.end_unknown_payment(uuid, text, bigint, text, text, timestamptz) to tekil_engine;
