-- needs: holds/short_account ledger/effect_row posting/move_shards
-- Moves accounts by the netted deltas of effects, each as its posting mode wants it; `apart` is what tekil.lock_for_posting
-- told, and the caller holds its locks. What becomes available pays the account's debt at once, unless `collects` is false.
create or replace function tekil.move_accounts(effects tekil.effect_row[], apart bigint[], moment timestamptz,
    collects boolean default true) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    sharded bigint[];
    missed bigint;
begin
    with delta as (
        select e.account_id,
               coalesce(sum(e.amount_minor) filter (where e.part = 'entry'), 0)::bigint as posted,
               coalesce(sum(e.amount_minor) filter (where e.part = 'reservation'), 0)::bigint as freed
          from unnest(effects) e where e.account_id <> all (apart) group by e.account_id),
    moved as (
        update tekil.account a
           set available_minor = a.available_minor + d.freed + case a.normal_side when 'credit' then d.posted else -d.posted end,
               reserved_minor = a.reserved_minor - d.freed
          from delta d cross join lateral tekil.account_row(d.account_id) r
         where a.ctid = r.row_id
        returning 1)
    select (select count(*) from delta) - count(*) into missed from moved;
    if missed <> 0 then
        raise exception 'an account was not locked before it was moved' using errcode = '40001';
    end if;

    if cardinality(apart) > 0 then
        insert into tekil.unfolded_credit (account_id, amount_minor, posted_at)
        select e.account_id, sum(e.amount_minor)::bigint, moment
          from unnest(effects) e join tekil.account a on a.account_id = e.account_id
         where e.account_id = any (apart) and a.posting_mode = 'append_only' group by e.account_id;
        sharded := array(select a.account_id from tekil.account a
                          where a.account_id = any (apart) and a.posting_mode = 'sharded');
        if cardinality(sharded) > 0 then
            perform tekil.move_shards(effects, sharded);
        end if;
    end if;
    if collects and exists (select from tekil.short_account d where d.account_id = any (array(select e.account_id from unnest(effects) e))) then
        perform tekil.collect_debts(array(select e.account_id from unnest(effects) e));
    end if;
end
$$;
revoke all on function tekil.move_accounts(tekil.effect_row[], bigint[], timestamptz, boolean) from public;
grant execute on function tekil.move_accounts(tekil.effect_row[], bigint[], timestamptz, boolean) to tekil_engine;
