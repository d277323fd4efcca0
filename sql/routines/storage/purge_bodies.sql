-- needs: operations/operation
-- Erases provider requests, responses and events that are past their retention, for up to `most` rows of each kind.
-- Returns the largest of those counts. Bodies stay while their payment or refund is open or the payment has an open case;
-- a processed event goes by its own age.
-- A cursor over the payments replaces an index that every attempt would pay for; tekil.kept_body remembers what it skipped,
-- and gets every other operation when it ends.
create or replace function tekil.purge_bodies(most int) returns int
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    settings tekil.storage;
    cutoff timestamptz;
    passed uuid[];
    kept uuid[];
    events int;
begin
    select * into settings from tekil.storage s where s.provider_bodies is not null for no key update skip locked;
    if not found then
        return 0;
    end if;
    cutoff := now() - settings.provider_bodies;
    passed := array(select p.operation_id from tekil.payment p
                     where (p.created_at, p.operation_id) > (settings.bodies_purged_at, settings.bodies_purged_id) and p.created_at < cutoff
                     order by p.created_at, p.operation_id limit most);
    if cardinality(passed) > 0 then
        update tekil.storage set bodies_purged_at = p.created_at, bodies_purged_id = p.operation_id
          from tekil.payment p where p.operation_id = passed[cardinality(passed)];
    end if;
    with due as (
        delete from tekil.kept_body k
         where k.operation_id = any (array(select x.operation_id from tekil.kept_body x where x.due_at <= now() order by x.due_at limit most))
        returning k.operation_id)
    select array(select d.operation_id from due d) into kept;

    with judged as (
        select o.operation_id, o.completed_at,
               o.completed_at < cutoff and not exists (select from tekil.reconciliation_case c
                                                        where c.operation_id = o.payment_id and c.state = 'open') as is_due
          from tekil.operation o where o.operation_id = any (passed || kept)),
    purged as (
        update tekil.stored_attempt a set request_body = case when a.request_body is not null then '' end, answer_body = null
          from judged j where j.is_due and a.operation_id = j.operation_id and (a.request_body <> '' or a.answer_body is not null))
    insert into tekil.kept_body
    select j.operation_id, greatest(now() + interval '1 day', j.completed_at + settings.provider_bodies) from judged j where j.is_due is not true
    on conflict do nothing;

    delete from tekil.provider_event e
     where e.event_id = any (array(select x.event_id from tekil.provider_event x where x.ended_at < cutoff order by x.ended_at limit most));
    get diagnostics events = row_count;
    return greatest(cardinality(passed), cardinality(kept), events);
end
$$;
revoke all on function tekil.purge_bodies(int) from public;
grant execute on function tekil.purge_bodies(int) to tekil_engine;
