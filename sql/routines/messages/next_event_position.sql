-- The first free position in a merchant's events. The lock lasts until the commit, so positions become visible in order and a
-- reader's cursor never passes an uncommitted event. Positions follow the clock, so they also rise across a restore.
create or replace function tekil.next_event_position(merchant bigint) returns bigint
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform pg_advisory_xact_lock('tekil.merchant_event'::regclass::oid::int, merchant::int);
    return greatest((extract(epoch from clock_timestamp()) * 1000000)::bigint,
                    (select p.position + 1 from tekil.event_purge p where p.merchant_id = merchant),
                    (select e.position + 1 from tekil.merchant_event e where e.merchant_id = merchant order by e.position desc limit 1));
end
$$;
revoke all on function tekil.next_event_position from public;
