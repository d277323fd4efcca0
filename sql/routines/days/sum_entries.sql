-- needs: days/coded_entry
-- The entries of a period, summed as in tekil.day_posting. The checksum adds up 64 bits of each entry's SHA-256, so the sums of
-- slices add up to the sum of the whole in any order.
create or replace function tekil.sum_entries(of_day date, since timestamptz, until timestamptz) returns setof tekil.day_posting
    language plpgsql stable rows 50
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_sort = off
    set jit = off
as $$
declare
    result tekil.day_posting; -- a column that a later release adds stays null
begin
    for result in
    select of_day, e.kind, e.account_code, e.currency, e.amount_minor > 0, count(*), abs(sum(e.amount_minor)),
           sum(('x' || encode(sha256(uuid_send(e.transaction_id) || int2send(e.line) || int8send(e.account_id) || int8send(e.amount_minor)
                   || timestamptz_send(e.posted_at) || coalesce(uuid_send(e.operation_id), '')), 'hex'))::bit(64)::bigint)
      from tekil.coded_entry e where e.posted_at >= since and e.posted_at < until group by 2, 3, 4, 5
    loop
        return next result;
    end loop;
end
$$;
revoke all on function tekil.sum_entries(date, timestamptz, timestamptz) from public;
