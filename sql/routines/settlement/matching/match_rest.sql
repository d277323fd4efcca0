-- needs: settlement/items/match_items settlement/files/settlement_count settlement/files/told_elsewhere settlement/matching/is_given_back
-- Matches what no line alone can settle, of payments that these lines are about: several captures that are the payment
-- together, also from earlier files, each counted once however often it is exported; and a charge that the provider knows by another reference than it told us, where
-- there is no better one.
create or replace function tekil.match_rest(line_ids bigint[]) returns setof tekil.settlement_count
    language sql strict -- null for no ids saves planning it
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    with paid as (
        select distinct l.payment_id from tekil.settlement_line l
         where l.line_id = any (line_ids) and l.payment_id is not null and l.kind = 'sale' and l.is_booked
           and l.other_refs -> 'itemRemainder' is null
           and (select m.line_id from tekil.settlement_match m where m.line_id = l.line_id) is null),
    rest as (
        select l.line_id, l.payment_id, l.amount_minor, l.named_by, p.money,
               row_number() over (partition by l.payment_id order by l.line_id) as part,
               count(*) over (partition by l.payment_id) as parts,
               sum(l.amount_minor) over (partition by l.payment_id) as together
          from paid d
          cross join lateral (select p.currency, coalesce(p.captured_minor, p.amount_minor) as money
                                from tekil.payment p where p.operation_id = d.payment_id and p.status <> 'Failed' offset 0) p
          join tekil.settlement_line l on l.payment_id = d.payment_id and l.kind = 'sale' and l.is_booked
           and l.currency = p.currency
         where (select min(m.part) from tekil.settlement_match m where m.leg_id = d.payment_id) is null
           and not exists (select from tekil.told_elsewhere(l)) and not tekil.is_given_back(l)),
    made as (
        insert into tekil.settlement_match (line_id, payment_id, leg_id, part, rule, amount_minor, at)
        select r.line_id, r.payment_id, r.payment_id, case when r.amount_minor = r.money then 0 else r.part end,
               case when r.amount_minor = r.money then 'R3' else 'R8' end, r.amount_minor, clock_timestamp()
          from rest r
         where r.amount_minor = r.money and r.named_by = 'operation'
            or r.parts > 1 and r.together = r.money and r.amount_minor > 0
         order by r.line_id
        on conflict do nothing
        returning rule)
    select 'match', m.rule, count(*) from made m group by m.rule
    union all
    select * from tekil.match_items(line_ids)
$$;
revoke all on function tekil.match_rest(bigint[]) from public;
grant execute on function tekil.match_rest(bigint[]) to tekil_engine;
