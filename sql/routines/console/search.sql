-- The search box.

-- What an identifier leads to, the best match first. `prefix` and `ending` are LIKE patterns for the word; a null ending is not searched.
-- `found` is a row of console.record, or for a payout, case or file its kind, record_id, reference, amount and provider.
create function console.search(word text, prefix text, ending text, metadata_name text, metadata text)
    returns table (found jsonb, found_by text)
    language plpgsql stable security definer rows 2
    set search_path = pg_catalog
    set jit = off
as $$
declare
    hits jsonb := (select jsonb_agg(h) from tekil.indexed_matches(word, prefix, metadata_name, metadata) h);
    ids uuid[];
begin
    -- An invoice or a merchant's reference may equal a provider's reference.
    if not coalesce(hits @? '$[*].found_by ? (@ == "id" || @ == "key" || @ == "step" || @ == "posting")', false) then
        ids := array(select x.record_id from jsonb_to_recordset(hits) x (record_id uuid));
        hits := (select jsonb_agg(a.hit) from (
            select jsonb_array_elements(hits)
            union all -- without the payment of a refund or dispute that was found
            select to_jsonb(h) from tekil.reference_matches(word) h
             where not exists (select from tekil.refund f where f.refund_id = any (ids) and f.operation_id = h.record_id)
               and not exists (select from tekil.dispute d where d.dispute_id = any (ids) and d.operation_id = h.record_id)) a (hit));
    end if;
    if hits is null and length(word) >= 3 then
        hits := (select jsonb_agg(h) from tekil.beginning_matches(word) h);
    end if;
    if hits is null and ending is not null then
        hits := (select jsonb_agg(h) from tekil.ending_matches(ending) h);
    end if;
    return query
    select coalesce(h.other, (select to_jsonb(r) from console.record r where r.record_id = h.record_id)), h.found_by
      from (select distinct on (x.record_id, x.other) x.*
              from rows from (jsonb_to_recordset(hits) as (record_id uuid, other jsonb, found_by text)) with ordinality x
             order by x.record_id, x.other, x.ordinality) h
     order by h.ordinality limit 10;
end
$$;
grant execute on function console.search to tekil_support, tekil_auditor, tekil_admin;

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
    known constant uuid[] := array(select k.operation_id from tekil.operations_known_as(word) k);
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
        (select m.id, m.created_at, 3, 'reference' from movement m where m.id = any (known) order by 2 desc limit 8)
        union all
        (select m.id, m.created_at, 4, 'reference' from movement m where m.reference like prefix order by 2 desc limit 8)
        union all
        (select m.id, m.created_at, 5, 'metadata' from movement m where m.id = any (tagged) order by 2 desc limit 8)
        union all
        (select m.id, m.created_at, 6, 'refused_key' from movement m where m.id = any (refused) order by 2 desc limit 8))
    select b.id, b.name from (select distinct on (h.id) h.* from hit h order by h.id, h.rank) b order by b.rank, b.created_at desc, b.id desc;
end
$$;
grant execute on function console.find_movements to tekil_support, tekil_auditor, tekil_admin;
