-- Makes the Insights rollups agree with the record of a payment whose outcome or amount is not that of its row.
-- tekil.add_insights counts the row, which never changes after its end. This adds the difference, and notes in
-- tekil.insight_correction what the payment now counts as, so that a repeated call adds nothing.

-- Brings the rollups in line for those of these counted payments that were corrected, or resolved with another amount.
create or replace function tekil.correct_insights(payments uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    paid tekil.payment;
    stored tekil.insight_correction;
    counted tekil.insight_correction;
    shown tekil.insight_correction;
    summary jsonb;
begin
    for paid in
        select p.* from (select distinct unnest(payments)) i (id)
         cross join lateral (select * from tekil.payment x where x.operation_id = i.id offset 0) p
         where p.completed_at is not null
           and (exists (select from tekil.correction c where c.object_id = p.operation_id offset 0)
                or p.unknown_reason is not null and tekil.resolved_excess(p.operation_id) <> 0)
    loop
        stored := tekil.counted_as_stored(paid);
        select * into counted from tekil.insight_correction c where c.operation_id = paid.operation_id;
        if not found then
            counted := stored;
        end if;
        summary := tekil.payment_summary(paid);
        shown := stored;
        shown.amount_minor := (summary ->> 'amount_minor')::bigint;
        if starts_with(summary ->> 'shown_status', 'Corrected') then
            shown.outcome := replace(summary ->> 'shown_status', 'Corrected', '');
            shown.code := 'corrected';
        end if;
        continue when shown is not distinct from counted;
        perform tekil.count_outcome(paid, counted, -1);
        perform tekil.count_outcome(paid, shown, 1);
        delete from tekil.insight_correction c where c.operation_id = paid.operation_id;
        insert into tekil.insight_correction select shown.*;
    end loop;
end
$$;

-- What tekil.add_insights counts an ended payment as.
create or replace function tekil.counted_as_stored(paid tekil.payment) returns tekil.insight_correction
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    counted tekil.insight_correction;
begin
    counted.operation_id := paid.operation_id;
    counted.outcome := case when paid.status = 'Failed' and paid.stage = 'Canceled' then paid.stage
                            else paid.status end;
    counted.code := coalesce(paid.decline_code, paid.failure_code);
    if counted.code = 'not_charged' then
        counted.code := concat_ws('/', counted.code, tekil.outcome_source(paid.operation_id));
    end if;
    counted.amount_minor := coalesce(paid.captured_minor, paid.amount_minor);
    return counted;
end
$$;

-- Adds an outcome of a payment to the buckets that count it, or with the sign -1 takes it out.
create or replace function tekil.count_outcome(paid tekil.payment, counted tekil.insight_correction, sign int)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    created constant bigint := floor(date_part('epoch', paid.created_at));
    completions constant int := sign * (counted.outcome = 'Completed')::int;
    failures constant int := sign * (counted.outcome = 'Failed')::int;
    is_checkout constant boolean := exists (select from tekil.staged_payment s
                                             where s.payment_id = paid.operation_id and s.return_url is not null);
    seconds int;
begin
    foreach seconds in array tekil.insight_widths() loop
        update tekil.insight_rollup r
           set completed = r.completed + completions, failed = r.failed + failures,
               volume_minor = r.volume_minor + completions * counted.amount_minor,
               checkouts_completed = r.checkouts_completed + completions * is_checkout::int
         where r.width = seconds and r.bucket = created / seconds * seconds and r.merchant_id = paid.merchant_id
           and r.provider_id = paid.provider_id and r.currency = paid.currency;
        insert into tekil.insight_decline as d (width, bucket, merchant_id, provider_id, currency, code, payments)
        select seconds, created / seconds * seconds, paid.merchant_id, paid.provider_id, paid.currency, counted.code,
               failures
         where failures <> 0
        on conflict on constraint insight_decline_pkey do update set payments = d.payments + excluded.payments;
    end loop;
end
$$;
