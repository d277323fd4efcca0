-- needs: bulk/match_references bulk/resolution_items bulk/payment_request bulk/item_json evidence/outcome_evidence evidence/outcome_subject
-- The effect of resolving the operations that these references name, given that the provider did or did not execute them.
-- facts.items lists them, and every reference that is left out with its reason. An operation with a conflict is left out unless its id
-- is in `chosen`; one in `dropped` always is. The object id is a hash of the items, so the same id always stands for the same effect.
-- Without by_operation the request speaks of charges: a payment with an unknown cancellation is either not charged or left out.
create or replace function tekil.preview_new_bulk(executed boolean, names text[], chosen jsonb, dropped jsonb, by_operation boolean)
    returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    look tekil.action_look;
begin
    with matched as materialized (select * from tekil.match_references(names)),
    named as materialized (
        select array_agg(s.id) as ids,
               array_agg(case when s.operation = 'cancellation' and not by_operation then 'resolve_not_charged' end) as kinds
          from (select distinct m.operation_id from matched m) m
         cross join lateral (select x.id, x.operation from tekil.outcome_subject x where x.id = m.operation_id offset 0) s),
    items as materialized (
        select i.*, (select j.facts from tekil.item_json j where j.operation_id = i.operation_id) as facts,
               case when dropped ? i.operation_id::text then 'excluded'
                    when exists (select from tekil.payment_request q join tekil.action_request r on r.request_id = q.request_id
                                  where q.operation_id = i.operation_id and q.is_open
                                    and r.kind in ('resolve_charged', 'resolve_not_charged', 'resolve_authorized', 'force_match',
                                                   'resolve_many_charged', 'resolve_many_not_charged') offset 0)
                         or exists (select from tekil.action_request r
                                     where r.object_id = i.operation_id::text and r.kind like 'resolve%' and r.state in ('pending', 'approved')
                                    offset 0) then 'open_request'
                    when i.kind is null or i.operation = 'cancellation' and executed and not by_operation then 'no_outcome'
                    when not (select k.enabled from tekil.action_kind k where k.kind = i.kind) then 'kind_not_available'
                    when i.conflict = 'other_amount' then 'other_amount'
                    when (i.kind like 'resolve\_not\_%' or i.kind = 'resolve_authorized') and i.provider_evidence @> '[{"unapplied":true}]'
                    then 'contrary_evidence'
                    when i.conflict is not null and not chosen ? i.operation_id::text then 'not_chosen' end as problem
          from named n, tekil.resolution_items(n.ids, n.kinds, executed) i),
    sums as (
        select i.currency, i.kind, count(*) as payments, least(sum(i.amount_minor), 9e18)::bigint as minor,
               least(sum(i.at_stake_minor), 9e18)::bigint as at_stake
          from items i where i.problem is null group by grouping sets ((i.currency), (i.currency, i.kind))),
    totals as (select * from sums s where s.kind is null)
    select (select encode(sha256(convert_to(string_agg(i.item_hash, '' order by i.operation_id), 'UTF8')), 'hex') from items i where i.problem is null),
           (select min(t.minor) from totals t having count(*) = 1), (select min(t.currency) from totals t having count(*) = 1),
           jsonb_build_object('entries', '[]'::jsonb, 'reservation', null, 'providerCall', null, 'bulk', jsonb_build_object(
               'payments', (select sum(t.payments) from totals t),
               'conflicts', (select count(i.conflict) from items i where i.problem is null),
               'isMixed', exists (select from items i where i.problem is null and i.operation <> 'payment'),
               'providers', (select jsonb_agg(distinct i.facts -> 'provider') from items i where i.problem is null),
               'totals', (select jsonb_agg(jsonb_build_object('currency', t.currency, 'payments', t.payments, 'amountMinor', t.minor,
                                     'atStakeMinor', t.at_stake) order by t.currency collate "C") from totals t),
               'kinds', (select jsonb_agg(jsonb_build_object('kind', s.kind, 'currency', s.currency, 'atStakeMinor', s.at_stake)
                                    order by s.kind collate "C", s.currency collate "C") from sums s where s.kind is not null))),
           jsonb_build_object('items', (select coalesce(jsonb_agg(jsonb_strip_nulls(a.item)), '[]') from (
               select i.facts || jsonb_build_object('amountMinor', i.amount_minor, 'itemHash', i.item_hash, 'conflict', i.conflict,
                          'kind', i.kind, 'operation', i.operation, 'ownerId', i.payment_id, 'providerEvidence', i.provider_evidence,
                          'evidence', case when i.conflict is not null or i.provider_evidence is not null
                                           then tekil.outcome_evidence(i.operation_id) end,
                          'state', case when i.problem is null then 'waiting' else 'left_out' end, 'code', i.problem)
                 from items i
               union all
               select jsonb_build_object('reference', m.reference, 'state', 'left_out', 'code', m.problem)
                 from matched m where m.problem is not null) a (item)))
      into look.object_id, look.amount_minor, look.currency, look.effect, look.facts;
    look.object_version := 1;
    look.warnings := '[]';
    look.code := case when look.object_id is null then 'object_state' end;
    return look;
end
$$;
revoke all on function tekil.preview_new_bulk(boolean, text[], jsonb, jsonb, boolean) from public;
