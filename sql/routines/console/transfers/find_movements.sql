-- needs: console/version people/uuid_of console/metadata/with_metadata operations/refused_for
-- The withdrawals and transfers that a search finds, each once, by its best match and then newest first. `prefix` is a LIKE pattern
-- for the reference. found_by is id, key, reference, metadata or refused_key. Each kind of match gives up to 8.
create function console.find_movements(word text, prefix text, metadata_name text, metadata text)
    returns table (movement_id uuid, found_by text)
    language plpgsql stable security definer rows 2
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
as $$
declare
    tagged constant uuid[] := array(select m.id from console.with_metadata(metadata_name, metadata) m);
    refused constant uuid[] := array(select tekil.refused_for(word));
    named constant uuid := tekil.uuid_of(word);
begin
    return query
    with movement as not materialized (
        select w.withdrawal_id as id, w.idempotency_key as key, w.reference, w.provider_reference, w.created_at from tekil.withdrawal w
        union all
        select t.transfer_id, t.idempotency_key, t.reference, null, t.created_at from tekil.merchant_transfer t),
    hit (id, created_at, rank, name) as (
        select m.id, m.created_at, 1, 'id' from movement m where m.id = named
        union all
        (select m.id, m.created_at, 2, 'key' from movement m where m.key = word order by 2 desc limit 8)
        union all
        (select m.id, m.created_at, 3, 'reference' from movement m where word in (m.reference, m.provider_reference) order by 2 desc limit 8)
        union all
        (select m.id, m.created_at, 4, 'reference' from movement m where m.reference like prefix order by 2 desc limit 8)
        union all
        (select m.id, m.created_at, 5, 'metadata' from movement m where m.id = any (tagged) order by 2 desc limit 8)
        union all
        (select m.id, m.created_at, 6, 'refused_key' from movement m where m.id = any (refused) order by 2 desc limit 8))
    select b.id, b.name from (select distinct on (h.id) h.* from hit h order by h.id, h.rank) b order by b.rank, b.created_at desc, b.id desc;
end
$$;
revoke all on function console.find_movements from public;
grant execute on function console.find_movements to tekil_support, tekil_auditor, tekil_admin;
