-- needs: ledger/effect_row
-- Which of the accounts of these effects move elsewhere than in their own row, in order: sharded ones, and those that only
-- append what they are credited. Of these the row is locked against a switch of mode and a closing alone.
-- A plan is kept from call to call, which a function of SQL alone would make anew for each batch.
create or replace function tekil.posted_apart(effects tekil.effect_row[]) returns bigint[]
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return array(
        select m.account_id
          from (select e.account_id, bool_and(e.part = 'entry' and e.amount_minor > 0) as credited_only
                  from unnest(effects) e group by e.account_id) m
         cross join lateral (select x.posting_mode from tekil.account x where x.account_id = m.account_id offset 0) a
         where a.posting_mode = 'sharded' or a.posting_mode = 'append_only' and m.credited_only
         order by m.account_id);
end
$$;
revoke all on function tekil.posted_apart(tekil.effect_row[]) from public;
grant execute on function tekil.posted_apart(tekil.effect_row[]) to tekil_engine;
