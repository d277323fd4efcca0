-- A sharded account keeps its balance in several rows, so that concurrent postings do not wait for one lock.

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
grant execute on function tekil.draw_from_shards(bigint, uuid[], bigint[]) to tekil_engine;

-- Takes amounts from shards that the caller has locked: kept as legs of reservations where these are named, else gone.
create or replace function tekil.write_legs(account bigint, operation_ids uuid[], shards smallint[], amounts bigint[])
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.reservation_leg (operation_id, shard, amount_minor)
    select l.operation_id, l.shard, l.amount from unnest(operation_ids, shards, amounts) as l (operation_id, shard, amount)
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

-- Moves the shards of these accounts by what effects post: what a reservation frees goes back to the shards it was drawn
-- from, what is debited is drawn from what was freed, and what is credited beyond that goes to this connection's own shard.
-- A debit without a reservation, such as a fee, is drawn from what is available. The caller keeps the accounts' modes from changing.
create or replace function tekil.move_shards(effects tekil.effect_row[], accounts bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    unreserved record;
    bad bigint;
begin
    for unreserved in
        select e.account_id, -sum(e.amount_minor)::bigint as amount from unnest(effects) e where e.account_id = any (accounts)
         group by e.account_id having bool_and(e.part = 'entry') and sum(e.amount_minor) < 0 order by e.account_id
    loop
        if (tekil.draw_from_shards(unreserved.account_id, null, array[unreserved.amount]))[1] then
            accounts := array_remove(accounts, unreserved.account_id);
        end if;
    end loop;
    perform from tekil.account_shard s
     where s.account_id = any (accounts)
       and (s.shard = pg_backend_pid() % (select a.shards from tekil.account a where a.account_id = s.account_id)
            or exists (select from unnest(effects) e
                         join tekil.reservation_leg g on g.operation_id = e.operation_id and g.shard = s.shard
                        where e.part = 'reservation' and e.account_id = s.account_id))
     order by s.account_id, s.shard for no key update;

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
