-- Adds a partition of the idempotency records. `bound` is SQL, so only the owner's own functions call this.
-- Attaching an empty table takes a weaker lock on the parent than creating it as a partition.
create or replace function tekil.add_key_partition(suffix text, bound text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    name constant text := 'idempotency_record_' || suffix;
begin
    execute format('create table tekil.%I (like tekil.idempotency_record including defaults including constraints,
                        primary key (merchant_id, idempotency_key))
                    with (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 100000)', name);
    execute format('alter table tekil.idempotency_record attach partition tekil.%I %s', name, bound);
end
$$;
revoke all on function tekil.add_key_partition(text, text) from public;
