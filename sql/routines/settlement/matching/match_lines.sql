-- needs: settlement/items/may_have_surcharge settlement/files/settlement_count
-- Matches lines whose payment or refund is known and whose money is the same: one line a leg, the first of the file first,
-- by the unique indexes. With is_ended only legs that are Completed, else only those that have not ended.
-- Everything is looked up by key, row by row: a plan for a batch must not depend on how large the tables were yesterday.
create or replace function tekil.match_lines(line_ids bigint[], is_ended boolean) returns setof tekil.settlement_count
    language sql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    with made as (
        insert into tekil.settlement_match (line_id, payment_id, leg_id, part, rule, amount_minor, at, imported_with)
        select l.line_id, l.payment_id, coalesce(l.refund_id, l.payment_id), w.part, w.rule, abs(l.amount_minor), clock_timestamp(),
               (select f.file_id from tekil.settlement_file f where f.file_id = l.file_id and f.state = 'importing')
          from unnest(line_ids) with ordinality as i (line_id, place)
          cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
          cross join lateral (
              select p.status, p.currency, coalesce(p.captured_minor, p.amount_minor) as money, p.provider_reference
                from tekil.payment p where l.kind = 'sale' and p.operation_id = l.payment_id
                 and not tekil.may_have_surcharge(p.stage, l.instalments, l.other_refs)
              union all
              -- Many sources write the payment's reference beside a refund, and the refund's own in another place.
              select r.status, r.currency, -r.amount_minor,
                     case when l.named_by <> 'modification'
                               and l.provider_ref is distinct from (select o.provider_reference from tekil.payment o where o.operation_id = r.operation_id)
                               and (select min(s.line_id) from tekil.settlement_line s
                                     where s.payment_id = r.operation_id and s.kind = 'sale' and s.provider_ref = l.provider_ref) is null
                          then r.provider_reference end
                from tekil.refund r where l.kind in ('refund', 'void') and r.refund_id = l.refund_id
              offset 0) p
          -- The last or the first one has what the division leaves over; their sum is looked at once all are there.
          cross join lateral (select l.instalments > 1 and l.instalment between 1 and l.instalments
                                     and abs(l.amount_minor - p.money / l.instalments) < l.instalments as is_instalment) n
          cross join lateral (select
              case when n.is_instalment and l.amount_minor <> p.money then l.instalment else 0 end as part,
              case when l.amount_minor = p.money then case
                       when l.kind <> 'sale' then 'R4'
                       when l.provider_ref = p.provider_reference or l.named_by in ('operation', 'provider') then 'R3'
                       when l.named_by = 'merchant' then 'R5' else 'R6' end
                   when n.is_instalment then 'R7'
                   when l.is_computed and p.status = 'Completed' and abs(l.amount_minor::numeric - p.money) = 1 then 'R9' end as rule) w
         where l.is_booked and l.currency = p.currency and w.rule is not null
           and case when is_ended then p.status = 'Completed' else p.status in ('Unknown', 'Processing') end
           -- What the provider knows by another reference is another charge, until nothing better is found (tekil.match_rest). What has
           -- not ended may have got a new one; then more than the order has to name it.
           and (l.provider_ref is null or p.provider_reference is null or l.provider_ref = p.provider_reference or n.is_instalment
                or p.status <> 'Completed' and (l.named_by = 'operation' or l.kind = 'sale' and l.named_by <> 'merchant'))
           -- A leg is settled whole or in parts. (No "not exists": as a join it may read the whole index for each line.)
           and (select bool_and((m.part = 0) = (w.part = 0)) from tekil.settlement_match m
                 where m.leg_id = coalesce(l.refund_id, l.payment_id)) is not false
         order by i.place
        on conflict do nothing
        returning rule)
    select 'match', m.rule, count(*) from made m group by m.rule
$$;
revoke all on function tekil.match_lines(bigint[], boolean) from public;
grant execute on function tekil.match_lines(bigint[], boolean) to tekil_engine;
