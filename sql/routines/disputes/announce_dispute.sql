-- needs: disputes/dispute_json recovery/database_age
-- Writes the merchant's messages for a dispute that was `before` (null: it is new). A dispute that is first seen closed gets
-- dispute.opened too. The caller holds the payment.
create or replace function tekil.announce_dispute(before tekil.dispute, after tekil.dispute) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    -- For the merchant, a dispute of an extra charge does not exist.
    was constant text := case when before.merchant_id is null then 'voided' else before.status end;
    -- A dispute's event id is made of the sequence number, which a restore may have set back.
    restored_at constant timestamptz := (select s.restored_at from tekil.server_state s);
    lowest constant int := 1000 + tekil.database_age(restored_at);
    shown tekil.dispute := after;
    kind text;
begin
    if after.merchant_id is null then
        shown.status := 'voided';
    end if;
    foreach kind in array array_remove(array[
        case when shown.status <> was and (was = 'voided' or shown.status = 'open') then 'DisputeOpened' end,
        case when shown.status not in (was, 'open') then 'Dispute' || initcap(shown.status) end,
        case when shown.status = was and was <> 'voided' and ((after.is_inquiry, after.taken_minor) <> (before.is_inquiry, before.taken_minor)
                  or was = 'open' and after.evidence_due_at is distinct from before.evidence_due_at) then 'DisputeUpdated' end], null)
    loop
        with numbered as (update tekil.payment p
                             set message_sequence = greatest(p.message_sequence + 1, case when p.created_at < restored_at then lowest end)
                           where p.operation_id = after.operation_id returning p.message_sequence)
        insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at)
        select after.operation_id, n.message_sequence, kind, tekil.dispute_json(shown), moment, moment from numbered n;
    end loop;
end
$$;
revoke all on function tekil.announce_dispute(tekil.dispute, tekil.dispute) from public;
