-- The accounts that owe money, or lack what a case wants to hold. Whatever becomes available there goes to tekil.collect_debts.
create or replace view tekil.short_account as
select d.account_id, 'account_owes' as reason from tekil.debt d
union all
select h.account_id, 'money_held' from tekil.case_hold h where h.held_minor < h.wanted_minor;
grant select on tekil.short_account to tekil_engine;
