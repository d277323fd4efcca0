-- needs: actions/limit_of actions/is_above actions/money_at_stake
-- Whether a request is above a limit on amounts. A bulk request is if its total in any currency is.
create or replace function tekil.exceeds_limit(measure text, kind text, role text, amount_minor bigint, currency text, effect jsonb)
    returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (
        select from (select tekil.money_at_stake(amount_minor, effect), currency
                     union all
                     select (t ->> 'atStakeMinor')::bigint, t ->> 'currency' from jsonb_array_elements(effect #> '{bulk,totals}') t) s (minor, code)
         where (select k.moves_money from tekil.action_kind k where k.kind = exceeds_limit.kind)
           and tekil.is_above(s.minor, s.code, tekil.limit_of(measure, kind, role, s.code)))
$$;
revoke all on function tekil.exceeds_limit from public;
