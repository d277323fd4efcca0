-- needs: console/ledger/account
-- Whether an account's entries add up to what stands on it, of one snapshot: its checkpoint and what came since, at most
-- 200,000 entries; nothing is said where they are more. A difference counts only where all entries were added up
-- (from_first), since an entry may have been committed later than the checkpoint thought: the engines' check measures it anew.
create view console.account_check as
select a.account_id, a.posted_minor, p.account_id is null as from_first, coalesce(p.entries, 0) + e.entries as entries,
       case when e.entries <= 200000 then
           case a.normal_side when 'credit' then 1 else -1 end * (coalesce(p.posted_minor, 0) + e.moved)
       end as entries_minor,
       (extract(epoch from p.until) * 1000000)::bigint as until_us
  from console.account a
  left join tekil.account_checkpoint p on p.account_id = a.account_id
  cross join lateral (
       select coalesce(sum(x.amount_minor), 0) as moved, count(*) as entries
         from (select x.amount_minor from tekil.ledger_entry x
                where x.account_id = a.account_id and x.posted_at >= coalesce(p.until, '-infinity') limit 200001) x) e;
grant select on console.account_check to tekil_support, tekil_auditor, tekil_admin;
