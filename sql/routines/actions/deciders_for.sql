-- needs: actions/exceeds_limit
-- How many people must approve such a request by the limits of now.
create or replace function tekil.deciders_for(kind text, amount_minor bigint, currency text, effect jsonb) returns int
    language sql stable
    set search_path = pg_catalog
as $$
    select case when tekil.exceeds_limit('two_deciders_above', k.kind, null, amount_minor, currency, effect) then 2 else 1 end
      from tekil.action_kind k where k.kind = deciders_for.kind
$$;
revoke all on function tekil.deciders_for(text, bigint, text, jsonb) from public;
