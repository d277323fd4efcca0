-- needs: console/records/record records/indexed_matches records/reference_matches records/ending_matches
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
revoke all on function console.search from public;
grant execute on function console.search to tekil_support, tekil_auditor, tekil_admin;
