-- rolling: backfill tekil.clearing_line
-- Lists the lines without an operation whose claim no posting has ended.
with batch as (
    select c.line_id, c.currency, c.claimed_minor from tekil.clearing_line c
     where c.line_id > coalesce($1::bigint, 0) order by c.line_id limit 5000),
filled as (
    insert into tekil.stray_line (line_id)
    select b.line_id from batch b
     cross join lateral (select * from tekil.settlement_line_all x where x.line_id = b.line_id offset 0) l
     where case when l.kind in ('withdrawal', 'withdrawal_return') then l.withdrawal_id else l.payment_id end is null
       and exists (select from (select b.currency, b.claimed_minor
                                union all
                                select p.currency, p.amount_minor from tekil.settlement_posting p
                                 where p.line_id = b.line_id and p.part in ('other_traffic', 'conversion', 'account_line')) x
                    group by x.currency having sum(x.claimed_minor) <> 0)
        on conflict do nothing)
select (select max(line_id)::text from batch), (select count(*) from batch)
