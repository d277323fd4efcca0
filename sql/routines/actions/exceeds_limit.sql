-- needs: actions/limit_of actions/is_above actions/money_at_stake
-- Whether a request is above a limit on amounts. A bulk request is if its total in any currency is, or if the items of any one kind
-- are above that kind's limit.
create or replace function tekil.exceeds_limit(measure text, kind text, role text, amount_minor bigint, currency text, effect jsonb)
    returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (
        select from (select tekil.money_at_stake(amount_minor, effect), currency, kind
                     union all
                     select (t ->> 'atStakeMinor')::bigint, t ->> 'currency', coalesce(t ->> 'kind', kind)
                       from jsonb_array_elements((effect #> '{bulk,totals}') || coalesce(effect #> '{bulk,kinds}', '[]')) t) s (minor, code, limited)
         where (select k.moves_money from tekil.action_kind k where k.kind = exceeds_limit.kind)
           and tekil.is_above(s.minor, s.code, tekil.limit_of(measure, s.limited, role, s.code)))
$$;
revoke all on function tekil.exceeds_limit from public;
