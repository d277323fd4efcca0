-- needs: compact/balance_reservation
-- What posting modes keep beside an account's row fits it: shards, the legs of what is reserved on them, unfolded credits.
-- A row names what does not hold.
create or replace function tekil.verify_posting_modes() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    with legs as (
        select r.account_id, g.shard, r.operation_id, r.amount_minor, g.amount_minor as leg
          from tekil.reservation_leg g join tekil.balance_reservation r on r.operation_id = g.operation_id
         where r.status = 'Active')
    select 'account ' || a.account_id, a.posting_mode || ' of ' || coalesce(a.shards, 0) || ' with ' || count(s.shard) || ' shards'
      from tekil.account a left join tekil.account_shard s on s.account_id = a.account_id
     group by a.account_id
    having count(s.shard) <> coalesce(a.shards, 0)
    union all
    select 'account ' || s.account_id || ' shard ' || s.shard, 'reserved ' || s.reserved_minor || ', legs say ' || coalesce(l.held, 0)
      from tekil.account_shard s
      left join (select x.account_id, x.shard, sum(x.leg) as held from legs x group by x.account_id, x.shard) l
        on l.account_id = s.account_id and l.shard = s.shard
     where s.reserved_minor <> coalesce(l.held, 0)
    union all
    select 'reservation ' || r.operation_id, r.amount_minor || ' on a ' || a.posting_mode || ' account, legs say ' || coalesce(sum(l.leg), 0)
      from tekil.account a
      join tekil.balance_reservation r on r.account_id = a.account_id and r.status = 'Active'
      left join legs l on l.operation_id = r.operation_id
     group by r.operation_id, r.amount_minor, a.account_id
    having coalesce(sum(l.leg), 0) <> case a.posting_mode when 'sharded' then r.amount_minor else 0 end
    union all
    select 'reservation ' || g.operation_id, 'has a leg and does not exist'
      from tekil.reservation_leg g
     where not exists (select from tekil.balance_reservation r where r.operation_id = g.operation_id)
    union all
    select 'account ' || a.account_id, 'is ' || a.posting_mode || ' with unfolded credits'
      from tekil.account a
     where a.posting_mode <> 'append_only'
       and exists (select from tekil.unfolded_credit u where u.account_id = a.account_id)
$$;
revoke all on function tekil.verify_posting_modes() from public;
grant execute on function tekil.verify_posting_modes() to tekil_engine;
