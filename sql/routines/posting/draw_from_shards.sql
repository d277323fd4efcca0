-- needs: posting/write_legs
-- Draws amounts from a sharded account in their order, and tells which of them fit: from this connection's own shard where
-- that has them all, else across all shards, locked in order; only their locked sum refuses. As reservations (with the
-- operations' ids) the legs are kept, so that each returns to where it came from; without ids the money leaves.
-- The caller keeps the account's mode from changing.
create or replace function tekil.draw_from_shards(account bigint, operation_ids uuid[], amounts bigint[]) returns boolean[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    shards int := (select a.shards from tekil.account a where a.account_id = account);
    own smallint := pg_backend_pid() % shards;
    wanted numeric := (select sum(x) from unnest(amounts) x);
    free bigint[];
    total numeric;
    need bigint;
    piece bigint;
    at smallint;
    fits boolean[] := '{}';
    leg_ids uuid[] := '{}';
    leg_shards smallint[] := '{}';
    leg_amounts bigint[] := '{}';
begin
    if (select s.available_minor from tekil.account_shard s where s.account_id = account and s.shard = own) >= wanted then
        begin
            perform from tekil.account_shard s where s.account_id = account and s.shard = own for no key update;
            if (select s.available_minor from tekil.account_shard s where s.account_id = account and s.shard = own) < wanted then
                raise exception using errcode = 'TK001', message = 'the shard was drawn from meanwhile'; -- lets go of its lock
            end if;
            perform tekil.write_legs(account, operation_ids, array_fill(own, array[cardinality(amounts)]), amounts);
            return array_fill(true, array[cardinality(amounts)]);
        exception when sqlstate 'TK001' then null;
        end;
    end if;

    perform from tekil.account_shard s where s.account_id = account order by s.shard for no key update;
    select array_agg(s.available_minor order by s.shard), sum(s.available_minor) into free, total
      from tekil.account_shard s where s.account_id = account;
    for i in 1 .. cardinality(amounts) loop
        need := amounts[i];
        fits := fits || (need <= total);
        continue when need > total;
        total := total - need;
        for step in 0 .. shards - 1 loop
            exit when need = 0;
            at := (own + step) % shards;
            piece := least(need, free[at + 1]);
            continue when piece = 0;
            free[at + 1] := free[at + 1] - piece;
            need := need - piece;
            leg_ids := leg_ids || operation_ids[i];
            leg_shards := leg_shards || at;
            leg_amounts := leg_amounts || piece;
        end loop;
    end loop;
    perform tekil.write_legs(account, case when operation_ids is not null then leg_ids end, leg_shards, leg_amounts);
    return fits;
end
$$;
revoke all on function tekil.draw_from_shards(bigint, uuid[], bigint[]) from public;
grant execute on function tekil.draw_from_shards(bigint, uuid[], bigint[]) to tekil_engine;
