-- The accounts that a merchant may debit: those granted to it, and its collection accounts. Closed ones are included.
create or replace view tekil.usable_account as
select g.merchant_id, a.account_id, a.currency, a.status
  from tekil.merchant_account g join tekil.account a on a.account_id = g.account_id
 where a.kind <> 'system' and a.collection_of is distinct from g.merchant_id
union all
select a.collection_of, a.account_id, a.currency, a.status from tekil.account a where a.collection_of is not null;
grant select on tekil.usable_account to tekil_engine;
