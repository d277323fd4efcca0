-- rolling: backfill tekil.merchant_account
-- A wallet or a merchant account belongs to the merchant that got it first.
with batch as (
    select g.merchant_id, g.account_id, g.granted_at from tekil.merchant_account g
     where (g.merchant_id, g.account_id) > (coalesce(split_part($1::text, ' ', 1)::bigint, 0), coalesce(split_part($1::text, ' ', 2)::bigint, 0))
     order by g.merchant_id, g.account_id limit 2000),
listed as (
    insert into tekil.doubtful_grant (merchant_id, account_id)
    select b.merchant_id, b.account_id from batch b join tekil.account a on a.account_id = b.account_id
     where case when a.collection_of is not null then a.collection_of <> b.merchant_id
                -- A wallet's own grant is written with it, which spares the search for nearly every row.
                when a.is_wallet and b.granted_at < a.created_at + interval '20 milliseconds' then false
                when a.is_wallet or a.kind = 'merchant' then exists (
                    select from tekil.merchant_account o
                     where o.merchant_id = any (array(select m.merchant_id from tekil.merchant m))
                       and o.account_id = b.account_id and o.granted_at < b.granted_at) end
    on conflict do nothing)
select (select b.merchant_id || ' ' || b.account_id from batch b order by b.merchant_id desc, b.account_id desc limit 1),
       (select count(*) from batch)
