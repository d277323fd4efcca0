-- needs: console/people/reads_customers
-- The accounts that are posted to most: how many entries the last minute wrote on each, and how it is posted to. The twenty
-- that the latest payments touched most often are counted, so that it costs the same however many accounts there are.
create view console.hot_account as
with recent as (
    select p.account_id, p.collection_account_id from tekil.payment p
     where p.created_at >= statement_timestamp() - interval '1 minute'
     order by p.created_at desc limit 20000),
touched as (
    select x.account_id
      from (select r.account_id from recent r union all select r.collection_account_id from recent r) x
     group by x.account_id order by count(*) desc, x.account_id limit 20)
select a.account_id,
       case when a.kind = 'customer' and not (select console.reads_customers()) then '•••' || right(a.owner_name, 2)
            else a.owner_name end as owner_name,
       a.kind as account_kind, a.currency, a.posting_mode, a.shards, n.postings,
       round(n.postings / 60.0, 1) as postings_per_second
  from touched t
  join tekil.account a on a.account_id = t.account_id
  cross join lateral (
       select count(*) as postings
         from (select from tekil.ledger_entry e
                where e.account_id = t.account_id and e.posted_at >= statement_timestamp() - interval '1 minute'
                limit 500000) e) n
 where n.postings > 0;
comment on view console.hot_account is
    'hot_account_rate: postings a second on each account, averaged over the last minute; at most twenty accounts.';
grant select on console.hot_account to tekil_support, tekil_auditor, tekil_admin;
