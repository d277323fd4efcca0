-- needs: posting/draw_from_shards ledger/effect_row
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
revoke all on function tekil.move_shards(tekil.effect_row[], bigint[]) from public;
grant execute on function tekil.move_shards(tekil.effect_row[], bigint[]) to tekil_engine;
