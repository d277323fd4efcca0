-- needs: ledger/effect_preview ledger/account_balance
-- The warning for an effect that debits an account by more than it has.
create or replace function tekil.debt_warning(entries tekil.effect_preview[]) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select case when exists (
               select from (select e.account_id, -sum(e.amount_minor) as debited from unnest(entries) e group by e.account_id) d
                 join tekil.account a on a.account_id = d.account_id and not a.may_overdraw
                where d.debited > (select b.available_minor from tekil.account_balance b where b.account_id = d.account_id))
           then '["creates_debt"]' else '[]' end::jsonb
$$;
revoke all on function tekil.debt_warning(tekil.effect_preview[]) from public;
