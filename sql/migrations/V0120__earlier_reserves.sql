-- rolling: backfill tekil.clearing_line
with batch as (select c.* from tekil.clearing_line c where c.line_id > coalesce($1::bigint, 0) order by c.line_id limit 5000),
noted as (
    insert into tekil.settlement_posting (transaction_id, part, debit, credit, amount_minor, currency, source_date, line_id, provider_id)
    select t.transaction_id, 'adjustment', 'reserve', 'clearing', b.adjusted_minor, b.currency, coalesce(l.event_at, t.posted_at)::date, b.line_id,
           b.provider_id
      from batch b
      join tekil.settlement_line_all l on l.line_id = b.line_id and l.kind = 'reserve'
      join tekil.ledger_transaction t on t.transaction_id = md5('clearing adjustment ' || b.line_id)::uuid
     where b.adjusted_minor <> 0
    on conflict do nothing
    returning *),
counted as (
    insert into tekil.provider_share as s (provider_id, currency, merchant_id, paid_currency, reserve_minor, reserve_since)
    select n.provider_id, n.currency, 0, n.currency, sum(n.amount_minor), min(n.source_date) from noted n group by 1, 2 order by 1, 2
    on conflict (provider_id, currency, merchant_id, paid_currency) do update set reserve_minor = s.reserve_minor + excluded.reserve_minor)
select max(b.line_id)::text, count(*) from batch b
