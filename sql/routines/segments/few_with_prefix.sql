-- needs: payments/payment_by_key
-- The creation times of the payments whose invoice or key matches a LIKE pattern for a prefix, or null if there are many. With the limit
-- at the root of the table's size, reading few from the index costs about as much as finding a page of many by time.
create or replace function tekil.few_with_prefix(of_field text, pattern text) returns timestamptz[]
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set enable_bitmapscan = off
    set enable_sort = off
    set jit = off
as $$
declare
    few constant int := (select sqrt(40 * greatest(c.reltuples, 1000)) from pg_class c where c.oid = 'tekil.payment'::regclass);
    times timestamptz[];
begin
    if of_field = 'invoice' then
        times := array(select p.created_at from tekil.payment p where p.invoice_id like pattern order by p.invoice_id using ~<~ limit few);
        return case when cardinality(times) < few then times end;
    end if;
    -- This index has no time, so each match costs a page of the table.
    if exists (select from tekil.payment_by_key p where p.idempotency_key like pattern offset few / 2) then
        return null;
    end if;
    return array(select p.created_at from tekil.payment_by_key p where p.idempotency_key like pattern);
end
$$;
revoke all on function tekil.few_with_prefix from public;
