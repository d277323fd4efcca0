-- needs: operations/outcome_codes operations/change_row payments/payment_body payments/with_charged
-- The charges' row update in tekil.end_operations. A resolution may state a smaller chargedMinor in `details`.
create or replace function tekil.end_charges(decided tekil.finish_row[], details text[], instance uuid, moment timestamptz)
    returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query
    with changed as (
        update tekil.payment p
           set status = d.becomes, provider_reference = coalesce(d.reference, p.provider_reference), decline_code = c.decline_code,
               failure_code = c.failure_code, unknown_reason = coalesce(c.unknown_reason, p.unknown_reason),
               captured_minor = nullif(k.charged, p.amount_minor), charged_back_minor = least(p.charged_back_minor, k.charged),
               message_sequence = p.message_sequence + (d.becomes <> d.was)::int, version = p.version + 1, updated_at = moment,
               completed_at = case when c.is_final then moment end
          from unnest(decided) d, tekil.outcome_codes(d, null, instance) c,
               lateral (select case d.outcome when 'charged' then (details[d.arrival]::jsonb -> 'chargedMinor')::bigint end as charged) k
         where p.operation_id = d.operation_id and d.kind = 'payment'
           and (d.becomes <> d.was or d.outcome = 'unknown' and d.reference is not null
                and (p.unknown_reason, p.provider_reference) is distinct from (d.code, d.reference))
        returning p.*, d.was, c.cause),
    indexed as (
        update tekil.stored_reservation b set is_indexed = true
          from changed p where b.operation_id = p.operation_id and p.status = 'Unknown' and p.was = 'Processing'),
    inquiries as ( -- a payment that may have been captured after all gets a few more
        insert into tekil.late_inquiry (operation_id, provider_id, due_at)
        select p.operation_id, p.provider_id, moment + interval '10 seconds'
          from changed p join tekil.provider v on v.provider_id = p.provider_id and v.can_inquiry
          cross join lateral (select count(*) as attempts, count(*) filter (where a.state <> 'not_sent') as sent
                                from tekil.provider_attempt a where a.operation_id = p.operation_id) a
         where p.failure_code = 'not_charged' or p.decline_code is not null and a.sent > 1
            -- An undetected restore may have lost its attempt.
            or p.failure_code = 'not_sent' and (a.attempts > 0 or p.created_at < pg_postmaster_start_time())
        on conflict do nothing)
    select 'Payment', p.operation_id, p.operation_id, p.was, p.status, p.version, p.cause, p.provider_reference, p.message_sequence, p.status,
           case when p.status = 'Unknown' or instance is null then tekil.with_charged(tekil.payment_body(p.operation_id, p.status, p.invoice_id,
               p.invoice_is_number, p.amount_minor, p.currency, p.provider_reference, p.decline_code, p.failure_code, p.created_at,
               p.completed_at, p.metadata), p.captured_minor, p.currency) end, null::bigint, null, null, null::jsonb
      from changed p where p.status <> p.was;
end
$$;
revoke all on function tekil.end_charges from public;
grant execute on function tekil.end_charges to tekil_engine;
