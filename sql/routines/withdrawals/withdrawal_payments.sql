-- needs: reports/known_state settlement/withdrawals/listed_movements withdrawals/withdrawal_facts
-- Each payment that the provider has reported for a withdrawal, the first of them as the main one. A reference identifies a payment, and its
-- latest report stands. A settlement line outranks the amount of other reports, and any earlier decline.
create or replace function tekil.withdrawal_payments(w tekil.withdrawal, of_case bigint, with_file bigint)
    returns table (reference text, amount_minor bigint, is_main boolean, is_declined boolean)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set jit = off
as $$
#variable_conflict use_column
declare
    own constant text := (tekil.known_state(w.withdrawal_id)).reference; -- null if operators resolved it and no report has named it
begin
    return query
    with fact as (select * from tekil.withdrawal_facts(w, of_case)),
    paid as (
        select f.reference, f.amount_minor, f.at, f.rank from fact f where f.kind = 'payment'
        union all
        select own, w.amount_minor, '-infinity', 0
         where w.status = 'Completed' or w.returned_at is not null and not exists (select from fact f where f.kind = 'payment' and f.at < w.returned_at)),
    -- A file may have references of its own. A line's reference identifies a payment only if other reports use it too, or if the line was
    -- booked before them: operators can then dismiss their case.
    line as (
        select l.*, (row_number() over (partition by l.reference order by l.at, l.amount_minor) = 1 and (
                   l.reference = own or l.reference in (select f.reference from fact f where f.kind <> 'line')
                   or not exists (select from paid p where p.reference = own) and exists (
                          select from fact f where f.reference = l.reference and f.confirmed_at < all (select p.at from paid p)))) is true as is_named
          from tekil.listed_movements(w.withdrawal_id, w.currency, with_file) l where not l.is_return),
    named as (select p.reference, p.at from paid p where p.reference is not null union all select l.reference, l.at from line l where l.is_named),
    main as (select coalesce((select n.reference from named n order by n.at, n.reference limit 1), '') as reference),
    latest as (
        select distinct on (r.reference) r.*, r.reference = m.reference as is_main, bool_or(r.denied_at is null) over (partition by r.reference) as was_paid
          from main m, lateral (
               select coalesce(p.reference, m.reference) as reference, p.amount_minor, null::timestamptz as denied_at, p.rank from paid p
               union all
               select case when f.reference in (select n.reference from named n) then f.reference else m.reference end, w.amount_minor,
                      case f.kind when 'denial' then f.at else '-infinity' end, f.rank
                 from fact f where f.kind in ('denial', 'unlisted')) r
         order by r.reference, r.rank desc),
    -- The other lines stand for the payments that have no line, and any more of them are further payments.
    unlisted as (
        select r.reference, row_number() over (order by r.denied_at nulls first, r.is_main desc, r.rank) as place
          from latest r where not exists (select from line l where l.is_named and l.reference = r.reference)),
    listed as (
        select l.reference, l.amount_minor, l.at from line l where l.is_named
        union all
        select u.reference, l.amount_minor, l.at
          from (select *, row_number() over (order by x.at, x.reference, x.amount_minor) as place from line x where not x.is_named) l
          left join unlisted u using (place))
    select reference, coalesce(l.amount_minor, r.amount_minor), reference is not distinct from (select m.reference from main m),
           r.denied_at is not null and (l.at > r.denied_at) is not true
      from latest r full join listed l using (reference) where r.was_paid or l.at is not null;
end
$$;
revoke all on function tekil.withdrawal_payments from public;
grant execute on function tekil.withdrawal_payments to tekil_engine;
