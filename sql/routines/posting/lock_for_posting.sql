-- needs: posting/posted_apart
-- Locks the accounts of these effects in order, as their posting modes want it, and tells which of them move elsewhere than
-- in their own row. What was decided before the locks and no longer holds under them (a switched mode, a closed account
-- that is credited) fails as a serialization failure: the batch is made again from what stands now.
create or replace function tekil.lock_for_posting(effects tekil.effect_row[]) returns bigint[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moved bigint[];
    apart bigint[];
begin
    moved := array(select distinct e.account_id from unnest(effects) e);
    apart := tekil.posted_apart(effects);
    perform from tekil.account a where a.account_id = any (moved) and a.account_id <> all (apart)
      order by a.account_id for no key update;
    if cardinality(apart) > 0 then
        perform from tekil.account a where a.account_id = any (apart) order by a.account_id for key share;
    end if;
    if apart <> tekil.posted_apart(effects)
       or exists (select from tekil.account a where a.status = 'closed'
                     and a.account_id = any (array(select e.account_id from unnest(effects) e
                                                    where e.part = 'entry' and e.amount_minor > 0))) then
        raise exception 'an account was switched or closed meanwhile' using errcode = '40001';
    end if;
    return apart;
end
$$;
revoke all on function tekil.lock_for_posting(tekil.effect_row[]) from public;
grant execute on function tekil.lock_for_posting(tekil.effect_row[]) to tekil_engine;
