-- needs: metrics/begin_gauge_sample overview/counted_payments overview/due_unknown_payments
-- Samples the database-wide gauges. Totals come from counters. The breakdown of Unknown payments and the busiest account
-- each read at most 5,000 rows by index, so the cost does not grow with the database. A pending operation counts once it is overdue.
create or replace function tekil.sample_gauges(moment timestamptz) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    sampled timestamptz[] := tekil.begin_gauge_sample('gauges', moment);
begin
    if sampled is null then
        return;
    end if;
    with unreconciled (merchant_id, provider_id, payments, refunds, since) as (
        select u.merchant_id, u.provider_id, 1, 0, u.since from tekil.due_unknown_payments(5000, 'infinity', moment) u
        union all
        select r.merchant_id, r.provider_id, 0, 1, r.created_at from tekil.refund r where r.status = 'Unknown'
           and r.refund_id not in (select n.id from tekil.pending_operation n where n.kind = 'refund' and n.overdue_at > moment)
        union all
        select null, f.provider_id, 0, 0, f.imported_at from tekil.settlement_file f
         where f.file_id = (select min(c.file_id) from tekil.settlement_consequence c
                             where c.state = 'held' or (c.state = 'pending' and c.line_id is not null and (
                                   -- A direct debit's line waits for days; see tekil.page_verdict.
                                   select (select s.may_be_delayed and (s.doubt = 'pending' or s.reached in ('Completed', 'Failed') and l.kind = 'sale')
                                             from tekil.staged_payment s where s.payment_id = l.payment_id)
                                     from tekil.settlement_line l where l.line_id = c.line_id) is not true))),
    grouped as (
        select case grouping(u.merchant_id, u.provider_id) when 1 then 'merchant' when 2 then 'provider' else 'all' end as scope,
               coalesce(u.merchant_id, u.provider_id, 0) as subject_id, sum(u.payments) as payments,
               coalesce(sum(u.refunds), 0) as refunds, greatest(extract(epoch from moment - min(u.since)), 0) as age
          from unreconciled u group by grouping sets ((), (u.merchant_id), (u.provider_id)))
    insert into tekil.metric_sample (step_seconds, scope, at, subject_id, unknown_payments, unknown_refunds, reconcile_age_seconds)
    select 1, g.scope, s, g.subject_id,
           case g.scope when 'all' then (select coalesce(sum(c.payments), 0) from tekil.counted_payments c where c.status = 'Unknown')
                                        - (select count(*) from tekil.pending_operation n where n.kind = 'payment' and n.overdue_at > moment)
                        else g.payments end,
           g.refunds, g.age
      from (select x.*, row_number() over (partition by x.scope order by x.payments desc, x.age desc) as rank,
                   row_number() over (partition by x.scope order by x.age desc) as age_rank
              from grouped x where x.scope = 'all' or x.subject_id > 0) g
     cross join unnest(sampled) s
     where g.rank <= 10 or g.age_rank = 1
    on conflict on constraint metric_sample_pkey do update
       set unknown_payments = excluded.unknown_payments, unknown_refunds = excluded.unknown_refunds,
           reconcile_age_seconds = excluded.reconcile_age_seconds;

    with recent as materialized (
        select p.*, count(*) as payments
          from (select x.account_id, x.collection_account_id from tekil.payment x
                 where x.created_at > moment - interval '60 seconds' order by x.created_at desc limit 5000) p group by 1, 2)
    update tekil.metric_sample s
       set (hot_account_id, hot_percent) = (
               select t.account_id, 100.0 * sum(t.payments) / (select sum(r.payments) from recent r)
                 from (select r.account_id, r.payments from recent r union all select r.collection_account_id, r.payments from recent r) t
                group by t.account_id order by sum(t.payments) desc, t.account_id limit 1),
           outbox_backlog = (select coalesce(sum(c.messages), 0) from tekil.outbox_backlog_change c),
           index_bytes = (select sum(z.index_bytes) from tekil.table_size z)
     where s.step_seconds = 1 and s.scope = 'all' and s.at = any (sampled);
end
$$;
revoke all on function tekil.sample_gauges(timestamptz) from public;
grant execute on function tekil.sample_gauges(timestamptz) to tekil_engine;
