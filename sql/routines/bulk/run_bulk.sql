-- needs: actions/action_run
-- Starts a bulk resolution. tekil.apply_next_item then resolves its payments.
create or replace function tekil.run_bulk() returns tekil.action_run
    language sql immutable
    set search_path = pg_catalog
as $$
    select row ('executing', null, '{}')::tekil.action_run
$$;
revoke all on function tekil.run_bulk from public;
