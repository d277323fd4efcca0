-- needs: setup/lock_setup setup/preview_setup setup/setup_secret_problem setup/apply_setup setup/setup_audit people/answer
-- Validates and applies a setup change without approval. The caller has checked the right to do so, and writes the audit row.
create or replace function tekil.apply_setup_now(kind text, object_id text, amount_minor bigint, change jsonb, secret bytea,
    id uuid, made_by text, out answer jsonb, out act text, out subject text, out facts jsonb)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    problem jsonb := tekil.setup_secret_problem(kind, change, secret);
    run tekil.action_run;
begin
    perform tekil.lock_setup(kind, object_id);
    look := tekil.preview_setup(kind, object_id, amount_minor, change);
    if look.code is not null or problem is not null then
        answer := tekil.answer(coalesce(look.code, 'change_invalid'), case when look.code is null then problem else look.facts end);
        return;
    end if;
    run := tekil.apply_setup(kind, look, change, secret, id, made_by);
    answer := tekil.answer(case run.state when 'executed' then 'done' else run.code end, run.facts);
    if run.state = 'executed' then
        select a.act, a.subject, a.facts into act, subject, facts from tekil.setup_audit(kind, look, change, run.facts) a;
    end if;
end
$$;
revoke all on function tekil.apply_setup_now(text, text, bigint, jsonb, bytea, uuid, text) from public;
