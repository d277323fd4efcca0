-- needs: disputes/chargeback_movements cases/open_subject_cases bookings/review_cases
-- Keeps one case open while operators have something to book for a payment's disputes: chargeback if the provider took money,
-- else chargeback_reversed. A case that operators closed opens again only on new evidence.
create or replace function tekil.review_chargeback_cases(paid tekil.payment, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    lines constant bigint[] := array(select unnest(d.line_ids) from tekil.dispute d where d.operation_id = paid.operation_id order by 1);
    wanted text;
    unbooked text;
    newest tekil.settlement_line;
begin
    select case when bool_or(u.minor < 0) then 'chargeback' when count(*) > 0 then 'chargeback_reversed' end,
           string_agg(u.minor || ' ' || u.currency, ', ' order by u.movement, u.currency) into wanted, unbooked
      from (select m.movement, m.currency, m.amount_minor - (
                   select coalesce(sum(b.amount_minor), 0) from tekil.case_booking b
                    where b.provider_id = paid.provider_id and b.movement = m.movement and b.currency = m.currency) as minor
              from tekil.chargeback_movements(paid.operation_id) m) u
     where u.minor <> 0;
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
     where c.state = 'open' and c.kind in ('chargeback', 'chargeback_reversed')
       and (c.subject = paid.operation_id and c.kind is distinct from wanted or c.operation_id is null and c.line_id = any (lines));
    if wanted is null then
        return;
    end if;
    select * into newest from tekil.settlement_line l where l.line_id = any (lines)
     order by (l.amount_minor < 0) <> (wanted = 'chargeback'), l.line_id desc limit 1;
    perform tekil.open_subject_cases(array[wanted], array[paid.operation_id], array[paid.operation_id], array[newest.line_id],
                array[unbooked || ' from lines ' || lines::text || ' and ' || count(*) || ' disputes' || coalesce(', report ' || (
            select max(r.report_id) from tekil.dispute_report r where r.operation_id = paid.operation_id and jsonb_array_length(r.movements) > 2), '')],
                array[jsonb_strip_nulls(jsonb_build_object('fileId', newest.file_id, 'physicalLine', newest.physical_line,
                    'file', (select f.name from tekil.settlement_file f where f.file_id = newest.file_id), 'lineId', newest.line_id,
                    'kind', coalesce(newest.kind, 'chargeback'), 'providerReference', coalesce(newest.provider_ref, max(d.reference)),
                    'merchantReference', newest.merchant_ref, 'amountMinor', coalesce(newest.amount_minor, -max(d.amount_minor)),
                    'currency', coalesce(newest.currency, max(d.currency))))], instance)
       from tekil.dispute d where d.operation_id = paid.operation_id having count(*) > 0;
    perform tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c where c.operation_id = paid.operation_id and c.kind = wanted));
end
$$;
revoke all on function tekil.review_chargeback_cases(tekil.payment, uuid) from public;
