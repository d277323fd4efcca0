-- needs: console/people/reads_customers ledger/account_balance
-- Accounts by number, with what stands on them wherever their posting mode keeps it. Posted is available + reserved, on the
-- account's normal side; it may be more than a bigint holds where both are large, so it is a numeric here and text on its
-- way to a window. What is not folded yet is part of what is available.
-- The balance is looked up for each row: joined, a page far down would read the balances of all accounts before it.
create view console.account as
select a.account_id, a.kind, a.purpose,
       case when a.kind = 'customer' and not (select console.reads_customers()) then '•••' || right(a.owner_name, 2)
            else a.owner_name end as owner_name,
       a.currency, c.exponent, a.normal_side, a.may_overdraw, a.status, a.posting_mode, a.shards,
       b.available_minor::numeric + b.reserved_minor as posted_minor, b.reserved_minor, b.available_minor, b.unfolded_minor,
       v.name as provider, (extract(epoch from a.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from a.closed_at) * 1000000)::bigint as closed_us,
       coalesce((select d.owed_minor from tekil.debt d where d.account_id = a.account_id), 0) as owed_minor
  from tekil.account a
  cross join lateral (select x.* from tekil.account_balance x where x.account_id = a.account_id offset 0) b
  join tekil.currency c on c.code = a.currency
  left join tekil.provider v on v.provider_id = a.provider_id;
grant select on console.account to tekil_support, tekil_auditor, tekil_admin;
