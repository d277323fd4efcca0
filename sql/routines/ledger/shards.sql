-- A sharded account keeps its balance in several rows, so that concurrent postings do not wait for one lock.
--
-- Each connection prefers one shard. A debit is declined only by the sum of all shards, locked in order, so sharding
-- never changes a verdict. A reservation remembers its legs, and its money returns to the shards that it came from.
-- The caller keeps the account's mode from changing; see tekil.lock_for_posting.

-- Draws amounts from a sharded account in their order, and returns which of them fit. With operation_ids they are
-- reserved. Without, the money leaves.
create or replace function tekil.draw_from_shards(account bigint, operation_ids uuid[], amounts bigint[])
    returns boolean[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    shards constant int := (select a.shards from tekil.account a where a.account_id = account);
    own constant smallint := pg_backend_pid() % shards;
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
    if tekil.lock_shard_with(account, own, (select sum(x) from unnest(amounts) x)) then
        perform tekil.write_legs(account, operation_ids, array_fill(own, array[cardinality(amounts)]), amounts);
        return array_fill(true, array[cardinality(amounts)]);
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
grant execute on function tekil.draw_from_shards(bigint, uuid[], bigint[]) to tekil_engine;

-- Locks one shard if it has the amount. Otherwise it keeps no lock, because all shards are locked in order next.
create or replace function tekil.lock_shard_with(account bigint, own smallint, wanted numeric) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if (select s.available_minor >= wanted from tekil.account_shard s where s.account_id = account and s.shard = own)
       is not true then
        return false;
    end if;
    begin
        perform from tekil.account_shard s where s.account_id = account and s.shard = own for no key update;
        if (select s.available_minor < wanted from tekil.account_shard s
             where s.account_id = account and s.shard = own) then
            raise exception using errcode = 'TK001', message = 'the shard was drawn from meanwhile';
        end if;
        return true;
    exception when sqlstate 'TK001' then -- only a rollback releases a row lock
        return false;
    end;
end
$$;
grant execute on function tekil.lock_shard_with to tekil_engine;

-- Takes amounts from shards that the caller has locked. With operation_ids, they become the legs of reservations.
create or replace function tekil.write_legs(account bigint, operation_ids uuid[], shards smallint[], amounts bigint[])
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.reservation_leg (operation_id, shard, amount_minor)
    select l.operation_id, l.shard, l.amount
      from unnest(operation_ids, shards, amounts) as l (operation_id, shard, amount)
     where l.operation_id is not null;

    update tekil.account_shard s
       set available_minor = s.available_minor - l.amount,
           reserved_minor = s.reserved_minor + case when operation_ids is not null then l.amount else 0 end
      from (select x.shard, sum(x.amount)::bigint as amount from unnest(shards, amounts) as x (shard, amount)
             group by x.shard) l
     where s.account_id = account and s.shard = l.shard;
end
$$;
grant execute on function tekil.write_legs(bigint, uuid[], smallint[], bigint[]) to tekil_engine;

-- Moves the shards of these accounts by the effects of a posting.
create or replace function tekil.move_shards(effects tekil.effect_row[], accounts bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    unreserved record;
    bad bigint;
begin
    -- 1. A debit without a reservation, such as a fee, is drawn from what is available.
    for unreserved in
        select e.account_id, -sum(e.amount_minor)::bigint as amount
          from unnest(effects) e where e.account_id = any (accounts)
         group by e.account_id having bool_and(e.part = 'entry') and sum(e.amount_minor) < 0 order by e.account_id
    loop
        if (tekil.draw_from_shards(unreserved.account_id, null, array[unreserved.amount]))[1] then
            accounts := array_remove(accounts, unreserved.account_id);
        end if;
    end loop;

    -- 2. Lock this connection's shard, and those that the ending reservations were drawn from.
    perform from tekil.account_shard s
     where s.account_id = any (accounts)
       and (s.shard = pg_backend_pid() % (select a.shards from tekil.account a where a.account_id = s.account_id)
            or exists (select from unnest(effects) e
                         join tekil.reservation_leg g on g.operation_id = e.operation_id and g.shard = s.shard
                        where e.part = 'reservation' and e.account_id = s.account_id))
     order by s.account_id, s.shard for no key update;

    -- 3. Return each leg to its shard, less what is debited. A net credit goes to this connection's shard.
    with posted as (
        select e.account_id, a.shards,
               coalesce(sum(e.amount_minor) filter (where e.part = 'entry'), 0)::bigint as amount
          from unnest(effects) e join tekil.account a on a.account_id = e.account_id
         where e.account_id = any (accounts) group by e.account_id, a.shards),
    freed as (
        select e.account_id, g.shard, sum(g.amount_minor)::bigint as amount
          from unnest(effects) e join tekil.reservation_leg g on g.operation_id = e.operation_id
         where e.part = 'reservation' and e.account_id = any (accounts) group by e.account_id, g.shard),
    running as (
        select f.account_id, f.shard, f.amount,
               sum(f.amount) over (partition by f.account_id order by f.shard) - f.amount as before from freed f),
    moves as (
        select r.account_id, r.shard, r.amount as freed,
               r.amount - least(r.amount, greatest(-p.amount - r.before, 0)) as kept
          from running r join posted p on p.account_id = r.account_id
        union all
        select p.account_id, (pg_backend_pid() % p.shards)::smallint, 0, p.amount from posted p where p.amount > 0)
    update tekil.account_shard s
       set available_minor = s.available_minor + m.kept, reserved_minor = s.reserved_minor - m.freed
      from (select x.account_id, x.shard, sum(x.freed)::bigint as freed, sum(x.kept)::bigint as kept
              from moves x group by x.account_id, x.shard) m
     where s.account_id = m.account_id and s.shard = m.shard;

    -- 4. The legs must have covered the debits.
    select p.account_id into bad
      from (select e.account_id, sum(e.amount_minor) filter (where e.part = 'entry') as amount
              from unnest(effects) e where e.account_id = any (accounts) group by e.account_id) p
     where -p.amount > coalesce((select sum(g.amount_minor) from unnest(effects) e
                                   join tekil.reservation_leg g on g.operation_id = e.operation_id
                                  where e.part = 'reservation' and e.account_id = p.account_id), 0) limit 1;
    if found then
        raise exception 'account % is debited beyond what was reserved on its shards', bad using errcode = 'P0001';
    end if;
end
$$;
grant execute on function tekil.move_shards(tekil.effect_row[], bigint[]) to tekil_engine;
