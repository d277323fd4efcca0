-- needs: payments/accept_row
-- The usual case of tekil.fold_balances in one statement: locks the payers in order, and says whether each is a plain, open
-- account that covers all its claims. Sharded payers are left to tekil.lock_payers.
create or replace function tekil.payers_have_enough(claims tekil.accept_row[]) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    enough boolean;
begin
    -- The scan is that of tekil.account_row.
    with wanted as (select c.account_id, sum(c.amount_minor) as amount from unnest(claims) c where c.source = 'account'
                     group by 1 order by 1)
    select count(*) filter (where l.covers) = (select count(*) from wanted) into enough
      from wanted w cross join lateral (
           select a.posting_mode = 'plain' and a.status = 'open' and w.amount <= a.available_minor as covers
             from tekil.account a where a.account_id between w.account_id and w.account_id and a.posting_mode <> 'sharded'
            order by a.account_id desc limit 1 for no key update) l;
    return enough;
end
$$;
revoke all on function tekil.payers_have_enough(tekil.accept_row[]) from public;
grant execute on function tekil.payers_have_enough(tekil.accept_row[]) to tekil_engine;
