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
revoke all on function tekil.write_legs(bigint, uuid[], smallint[], bigint[]) from public;
grant execute on function tekil.write_legs(bigint, uuid[], smallint[], bigint[]) to tekil_engine;
