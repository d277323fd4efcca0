-- One row: the slices of a segment that have a term of this field in [lowest, highest]. It has no SET clause, so that it is inlined.
create or replace function tekil.slices_with_term(segment timestamptz, of_field text, lowest bigint, highest bigint)
    returns table (slices bigint)
    language sql stable
as $$
    select coalesce(pg_catalog.bit_or(
               case when t.low >= lowest and t.high <= highest then t.slices
                    else (select pg_catalog.bit_or(s) from pg_catalog.unnest(t.term_slices[
                              pg_catalog.width_bucket(lowest - 1, t.terms) + 1 : pg_catalog.width_bucket(highest, t.terms)]) s) end), 0)
      from tekil.payment_segment_term t
     where t.field = of_field and t.since = segment and t.high >= lowest and t.low <= highest
$$;
revoke all on function tekil.slices_with_term from public;
