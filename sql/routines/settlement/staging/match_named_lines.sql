-- needs: settlement/matching/match_open_lines settlement/consequences/end_settled_lines
-- Ties a staged file's open lines to the payments and refunds that tekil.find_named_lines found, and matches them.
create or replace function tekil.match_named_lines(file_id bigint, consequence_ids bigint[], payment_ids uuid[], refund_ids uuid[])
    returns setof tekil.settlement_count
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set enable_hashjoin = off
    set enable_mergejoin = off
    set jit = off
as $$
begin
    update tekil.settlement_line l
       set payment_id = n.payment_id, refund_id = coalesce(n.refund_id, l.refund_id),
           named_by = case when n.refund_id is null then 'provider' else 'modification' end
      from unnest(consequence_ids, payment_ids, refund_ids) n (consequence_id, payment_id, refund_id)
     cross join lateral (select * from tekil.settlement_consequence x where x.consequence_id = n.consequence_id offset 0) c
     where l.line_id = c.line_id;
    return query select * from tekil.match_open_lines(match_named_lines.file_id, consequence_ids);
    perform tekil.end_settled_lines(consequence_ids);
end
$$;
revoke all on function tekil.match_named_lines from public;
grant execute on function tekil.match_named_lines to tekil_engine;
