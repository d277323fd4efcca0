-- needs: setup/apply_setup_now audit/write_audit
-- A setup change by the database's owner, which needs no approval. Returns an answer like that of a console function.
create or replace function tekil.change_setup_as_owner(kind text, object_id text, amount_minor bigint, change jsonb,
    secret bytea, made_by text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    done record := tekil.apply_setup_now(kind, object_id, amount_minor, change, secret, gen_random_uuid(), made_by);
begin
    if done.act is not null then
        perform tekil.write_audit('owner', null, made_by, done.act, done.subject, null, done.facts);
    end if;
    return done.answer;
end
$$;
revoke all on function tekil.change_setup_as_owner(text, text, bigint, jsonb, bytea, text) from public;
