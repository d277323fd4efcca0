-- needs: ledger/effect_row
-- Locks the accounts of these effects in order. Returns those that move outside their own row: sharded ones, and append-only ones that
-- are only credited. Their rows are locked only against a switch of mode and a closing. If a mode changed before the lock, or a credited
-- account is closed, this is a serialization failure, and the batch is tried again.
create or replace function tekil.lock_for_posting(effects tekil.effect_row[]) returns bigint[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moved constant bigint[] := array(select distinct e.account_id from unnest(effects) e);
    drawn constant bigint[] := array(select distinct e.account_id from unnest(effects) e where e.part <> 'entry' or e.amount_minor < 0);
    apart constant bigint[] := array(select a.account_id from tekil.account a where a.account_id = any (moved)
                                        and (a.posting_mode = 'sharded' or a.posting_mode = 'append_only' and a.account_id <> all (drawn)));
begin
    perform from tekil.account a where a.account_id = any (moved) and a.account_id <> all (apart) order by a.account_id for no key update;
    perform from tekil.account a where a.account_id = any (apart) order by a.account_id for key share;
    if exists (select from tekil.account a where a.account_id = any (moved) and (
           (a.account_id = any (apart)) <> (a.posting_mode = 'sharded' or a.posting_mode = 'append_only' and a.account_id <> all (drawn))
           or a.status = 'closed' and a.account_id in (select e.account_id from unnest(effects) e where e.part = 'entry' and e.amount_minor > 0))) then
        raise exception 'an account was switched or closed meanwhile' using errcode = '40001';
    end if;
    return apart;
end
$$;
revoke all on function tekil.lock_for_posting from public;
grant execute on function tekil.lock_for_posting to tekil_engine;
