-- What speaks against granting an account to a merchant (null: a new one). No kind if nothing does, or if it has the grant already.
--   foreign: another merchant's collection account, wallet or merchant account, which needs an override
--   shared:  a customer's account that another merchant can debit too, which gets a warning
create or replace function tekil.grant_conflict(merchant bigint, account bigint, out kind text, out other_merchant text)
    language sql stable
    set search_path = pg_catalog
as $$
    select case when a.collection_of = merchant then null
                when a.is_wallet or a.kind = 'merchant' and o.name is not null then 'foreign'
                when o.name is not null then 'shared' end, o.name
      from tekil.account a
      left join tekil.merchant o on o.merchant_id = coalesce(a.collection_of, (
               select g.merchant_id from tekil.merchant_account g
                where g.merchant_id = any (array(select m.merchant_id from tekil.merchant m where m.merchant_id is distinct from merchant))
                  and g.account_id = account order by g.granted_at limit 1))
     where a.account_id = account
       and not exists (select from tekil.merchant_account g left join tekil.doubtful_grant d using (merchant_id, account_id)
                        where g.merchant_id = merchant and g.account_id = account and d.found_at is null)
$$;
revoke all on function tekil.grant_conflict(bigint, bigint) from public;
