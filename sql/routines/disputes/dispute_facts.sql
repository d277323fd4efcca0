-- needs: settlement/files/told_elsewhere payments/charge_reference
-- The evidence about a payment's disputes: one row for the reports of each source and reference, and one for each chargeback or
-- reversal line. `pending` is a report that a preview adds, and `without_lines` what it removes.
-- Nothing depends on the order or repetition of events, until tekil.with_rounds has overridden a win.
create or replace function tekil.dispute_facts(paid tekil.payment, pending tekil.dispute_report, without_lines bigint[])
    returns setof tekil.dispute_fact
    language sql stable rows 3
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
    with report as (
        select r.* from tekil.dispute_report r where r.operation_id = (paid).operation_id
        union all
        select (pending).* where (pending).source is not null),
    grouped as (
        select r.source, r.reference, array_agg('line ' || r.line_id) filter (where r.line_id is not null) as lines,
               bool_or(r.charge_reference is distinct from (paid).provider_reference and exists (
                   select from tekil.reconciliation_case_fact f
                    where f.kind = 'duplicate_charge' and f.subject = (paid).operation_id
                      and f.truth = tekil.charge_reference((paid).operation_id, r.charge_reference)
                      and f.truth is distinct from (paid).provider_reference)) as is_extra,
               (array_agg(r.status order by r.entered_at desc, r.round_at desc nulls last, coalesce(jsonb_array_length(r.movements), 0) desc,
                          array_position('{won,lost,open,inquiry_closed,inquiry}', r.status)))[1] as status,
               coalesce((array_agg(r.amount_minor order by r.amount_rank))[1], (paid).captured_minor, (paid).amount_minor) as amount_minor,
               (array_agg(r.currency order by r.amount_rank))[1] as currency,
               bool_or(r.movements is not null) as lists_movements,
               (array_agg(r.fee_minor order by r.entered_at desc, r.fee_minor desc) filter (where r.fee_minor >= 0))[1] as fee_minor,
               max(r.amount_minor) filter (where r.status = 'won' and r.source = 'event' and r.movements is null) as won_minor,
               min(r.fee_minor) filter (where r.fee_minor < 0) as return_fee_minor,
               min(r.reason) as reason, max(r.evidence_due_at) as evidence_due_at,
               -- An appeal has a new deadline, and needs a new answer.
               coalesce(max(coalesce(r.evidence_due_at, 'infinity')) filter (where r.is_answered) >= coalesce(max(r.evidence_due_at), '-infinity'),
                        false) as is_answered,
               min(r.url) as url, min(r.reported_at) as reported_at
          -- The opening report knows the disputed amount best. An operator's later entry corrects an earlier one.
          from (select x.*, row_number() over (order by x.amount_minor is null, x.entered_at desc,
                                array_position('{open,lost,won,inquiry,inquiry_closed}', x.status), x.amount_minor desc, x.currency) as amount_rank
                  from (select y.*, case y.source when 'operator' then y.reported_at end as entered_at,
                                case when y.movements #>> '{0,id}' like 'round %' then y.reported_at end as round_at from report y) x) r
         group by r.source, r.reference)
    select g.source, g.reference, array_remove(g.reference || m.ids || g.lines, null), null::bigint, false, g.is_extra, g.status,
           g.amount_minor, g.currency, m.withdrawals > 0, m.withdrawals::int,
           coalesce(m.withdrawn, case when g.status like 'inquiry%' or g.lists_movements and g.status = 'open' then 0 else g.amount_minor end)::bigint,
           coalesce(m.returned, g.won_minor, 0)::bigint, coalesce(m.fee, g.fee_minor)::bigint, coalesce(m.return_fee, g.return_fee_minor)::bigint,
           coalesce(m.currency, g.currency), g.reason, g.evidence_due_at, g.is_answered, g.url, g.reported_at, null::int
      from grouped g
     cross join lateral (
           -- Among movements in the balance's currency, the largest withdrawal stands for the disputed amount, and the others count in
           -- proportion. A small further debit is no second chargeback, and takes no more than is disputed.
           select t.ids, t.withdrawals, t.currency, t.returned, t.fee, t.return_fee,
                  case when t.is_converted and t.withdrawn is not null then least(t.withdrawn, g.amount_minor + coalesce(t.returned, 0))
                       else t.withdrawn end as withdrawn
             from (select array_agg(x.id) as ids, min(x.currency) as currency, bool_or(x.currency <> g.currency) as is_converted,
                          count(*) filter (where x.minor < 0 and (x.currency = g.currency or -2 * x.minor >= x.largest)) as withdrawals,
                          round(-sum(c.minor) filter (where x.minor < 0)) as withdrawn, round(sum(c.minor) filter (where x.minor > 0)) as returned,
                          sum(x.fee) filter (where x.minor <= 0) as fee, sum(x.fee) filter (where x.minor > 0) as return_fee
                     from (select v.*, max(-v.minor) filter (where v.minor < 0) over (partition by v.currency) as largest
                             from (select distinct on (v.id) v.id, v."amountMinor" as minor, v."feeMinor" as fee, v.currency
                                     from report r, jsonb_to_recordset(r.movements) v (id text, "amountMinor" bigint, "feeMinor" bigint, currency text)
                                    where r.source = g.source and r.reference is not distinct from g.reference
                                    order by v.id, v."feeMinor" desc) v) x
                    cross join lateral (select case x.currency when g.currency then x.minor
                                                    else coalesce(x.minor::numeric * g.amount_minor / x.largest, g.amount_minor) end) c (minor)) t) m
    union all
    select 'line', l.other_refs ->> 'dispute',
           array_remove(array[l.other_refs ->> 'dispute', l.other_refs ->> 'modification', l.provider_ref, l.original_ref, 'line ' || l.line_id], null),
           l.line_id, s.is_return,
           -- It names another charge than the one that settles the payment.
           (select bool_or(x.line_id is not null or c.provider_ref is not distinct from (paid).provider_reference)
              from tekil.settlement_line c left join tekil.settlement_match x on x.line_id = c.line_id
             where c.payment_id = l.payment_id and c.kind = 'sale' and c.provider_ref in (l.provider_ref, l.original_ref)
               and (select h.consequences from tekil.settlement_file h where h.file_id = c.file_id) <> 'held') is false
           and exists (select from tekil.settlement_match x join tekil.settlement_line c on c.line_id = x.line_id
                         join tekil.settlement_file h on h.file_id = c.file_id and h.consequences <> 'held' where x.leg_id = l.payment_id),
           null, abs(l.amount_minor), l.currency, true, (not s.is_return)::int, null, null,
           case when not s.is_return then l.fee_minor end, case when s.is_return then l.fee_minor end,
           coalesce(l.fee_currency, l.net_currency, l.settled_currency, l.currency), null, null, false, null, f.imported_at, null
      from tekil.settlement_line l
      join tekil.settlement_file f on f.file_id = l.file_id and f.consequences <> 'held'
     cross join lateral (select l.amount_minor > 0 as is_return) s
     where l.payment_id = (paid).operation_id and l.kind in ('chargeback', 'chargeback_reversal') and l.is_booked and l.amount_minor <> 0
       and l.line_id <> all (without_lines) and not exists (select from tekil.told_elsewhere(l))
$$;
revoke all on function tekil.dispute_facts(tekil.payment, tekil.dispute_report, bigint[]) from public;
