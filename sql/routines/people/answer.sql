-- What a console function answers: its outcome and message by the code, and the request that it is about.
create or replace function tekil.answer(code text, facts jsonb default '{}', request_id uuid default null) returns jsonb
    language plpgsql stable -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
begin
    return (
        select jsonb_build_object('outcome', c.outcome, 'code', c.code, 'message', c.message,
                   'facts', coalesce(answer.facts, '{}'),
                   'request', (select jsonb_build_object('requestId', r.request_id, 'requestVersion', r.version,
                                          'effectHash', r.effect_hash, 'state', r.state)
                                 from tekil.action_request r where r.request_id = answer.request_id))
          from tekil.action_code c where c.code = answer.code);
end
$$;
revoke all on function tekil.answer(text, jsonb, uuid) from public;
