-- The limit that holds: the currency's own row, else that for every currency. Null: no limit. A bulk kind has the limits of its items.
create or replace function tekil.limit_of(measure text, kind text, role text, currency text) returns bigint
    language plpgsql stable -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
begin
    return (
        select l.value from tekil.action_limit l
         where l.measure = limit_of.measure and l.kind is not distinct from
               coalesce((select k.item_kind from tekil.action_kind k where k.kind = limit_of.kind), limit_of.kind)
           and l.role is not distinct from limit_of.role and (l.currency = limit_of.currency or l.currency is null)
         order by l.currency nulls last limit 1);
end
$$;
revoke all on function tekil.limit_of(text, text, text, text) from public;
