-- needs: disputes/reported_disputes disputes/announce_dispute disputes/new_dispute_id
-- Makes a payment's dispute records equal to the evidence. A record keeps its id while its reference or a line stays, and is
-- voided when its evidence is gone. The caller holds the payment.
create or replace function tekil.record_disputes(paid tekil.payment, announces boolean) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    disputes tekil.dispute[] := array(select d from tekil.reported_disputes(paid) d);
    kept uuid[] := '{}';
    before tekil.dispute;
    after tekil.dispute;
begin
    for pass in 1 .. 3 loop
        for at in 1 .. cardinality(disputes) loop
            after := disputes[at];
            continue when after.dispute_id is not null;
            select d.dispute_id into after.dispute_id from tekil.dispute d
             where d.operation_id = paid.operation_id and d.dispute_id <> all (kept)
               and case pass when 1 then d.reference = after.reference
                             when 2 then d.line_ids && after.line_ids
                             else d.reference is null or after.reference is null or d.source = 'operator' end
             order by d.amount_minor <> after.amount_minor, d.status = 'voided', d.opened_at limit 1;
            kept := kept || array_remove(array[after.dispute_id], null);
            disputes[at] := after;
        end loop;
    end loop;
    for after in select * from tekil.dispute d where d.operation_id = paid.operation_id and d.dispute_id <> all (kept) loop
        after.status := 'voided';
        after.line_ids := '{}';
        after.taken_minor := 0;
        after.fee_minor := 0;
        after.is_waiting := false;
        disputes := disputes || after;
    end loop;
    foreach after in array disputes loop
        select * into before from tekil.dispute d where d.dispute_id = after.dispute_id;
        after.dispute_id := coalesce(after.dispute_id, tekil.new_dispute_id(paid, after));
        after.opened_at := coalesce(before.opened_at, after.opened_at);
        after.closed_at := case after.status when 'open' then null when before.status then before.closed_at else clock_timestamp() end;
        continue when after is not distinct from before;
        insert into tekil.dispute select after.* on conflict (dispute_id) do update
           set (merchant_id, source, reference, line_ids, status, is_inquiry, is_answered, amount_minor, taken_minor, currency, fee_minor,
                fee_currency, reason, evidence_due_at, url, is_waiting, closed_at)
             = (after.merchant_id, after.source, after.reference, after.line_ids, after.status, after.is_inquiry, after.is_answered,
                after.amount_minor, after.taken_minor, after.currency, after.fee_minor, after.fee_currency, after.reason,
                after.evidence_due_at, after.url, after.is_waiting, after.closed_at);
        perform tekil.announce_dispute(before, after) where announces;
    end loop;
end
$$;
revoke all on function tekil.record_disputes(tekil.payment, boolean) from public;
