-- needs: overview/pending_operation
-- The oldest Unknown payments that began before a time, each once. A null `most` means all.
-- A pending one counts only if it is overdue at `moment`.
create or replace function tekil.due_unknown_payments(most int, before timestamptz, moment timestamptz)
    returns table (operation_id uuid, merchant_id bigint, provider_id bigint, invoice_id text, amount_minor bigint, currency text,
                   since timestamptz)
    language plpgsql stable rows 100
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    with awaited as (select n.id from tekil.pending_operation n where isfinite(moment) and n.kind = 'payment' and n.overdue_at > moment)
    (select r.operation_id, r.merchant_id, r.provider_id, r.invoice_id, r.amount_minor, r.currency, r.created_at
       from tekil.idempotency_record r
      where r.status = 'Unknown' and r.kind = 'payment' and r.created_at < before and r.operation_id not in (table awaited)
      order by r.created_at, r.operation_id limit most)
    union all
    select s.operation_id, s.merchant_id, s.provider_id, s.invoice_id, s.amount_minor, s.currency, s.since
      from (select * from tekil.unknown_staged_payment x where x.created_at < before and x.operation_id not in (table awaited)
             order by x.created_at limit case when most is not null then greatest(most, 1000) end) s
     where s.since < before
     order by 7, 1 limit most;
end
$$;
revoke all on function tekil.due_unknown_payments from public;
