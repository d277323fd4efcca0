-- needs: actions/action_run operations/end_unknown
-- Resolves an Unknown refund as approved. It waits while a request may still reach the provider.
create or replace function tekil.run_refund_resolution(held tekil.action_request, posted_by text) returns tekil.action_run
    language sql
    set search_path = pg_catalog
as $$
    select case outcome when 'done' then 'executed' when 'not_unknown' then 'stale' end,
           case outcome when 'not_unknown' then 'object_state' when 'send_under_way' then outcome end, '{}'::jsonb
      from tekil.end_unknown('refund', held.object_id::uuid, case held.kind when 'resolve_refunded' then 'refunded' else 'not_refunded' end,
               'request ' || held.request_id, posted_by, clock_timestamp()) outcome
$$;
revoke all on function tekil.run_refund_resolution(tekil.action_request, text) from public;
