-- From reports and settlement lines to disputes.

-- A payment's disputes as the evidence has them now, without their ids. Lines and the provider's movements outrank a bare
-- status, and a win outranks a loss, because a lost dispute can still be won on appeal.
create or replace function tekil.reported_disputes(paid tekil.payment, pending tekil.dispute_report default null,
    without_lines bigint[] default '{}') returns setof tekil.dispute
    language plpgsql stable security definer rows 1
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    result tekil.dispute; -- a column that a later release adds stays null
begin
    for result in
    with fact as (
        -- The money is counted in the payment's currency if any source has that.
        select f.*, first_value(f.currency) over best as counted_currency, first_value(f.amount_minor) over best as disputed_minor,
               array_agg(f.reference) over of_dispute as dispute_references, array_agg(f.line_id) over of_dispute as dispute_lines,
               max(f.amount_minor) filter (where f.source = 'line' and not f.is_return)
                   over (partition by f.dispute_no, f.currency) as largest_minor
          from unnest(tekil.group_dispute_facts(paid, pending, without_lines)) f where f.dispute_no is not null
        window of_dispute as (partition by f.dispute_no),
               best as (partition by f.dispute_no
                        order by f.is_return, f.currency <> (paid).currency, f.source <> 'line', f.reference is null, f.source, f.amount_minor desc)),
    counted as (
        select f.*, f.source = 'line' as is_line, f.currency = f.counted_currency as is_counted,
               case when f.currency = f.counted_currency then f.amount_minor
                    when f.source <> 'line' then f.disputed_minor
                    else tekil.converted_minor(paid, f.currency, f.amount_minor, f.disputed_minor, f.largest_minor,
                                               f.dispute_references, f.dispute_lines) end as minor
          from fact f),
    summed as (
        select f.dispute_no, min(f.counted_currency) as currency, min(f.disputed_minor) as amount_minor, bool_or(f.is_extra and not f.is_return) as is_extra,
               (array_agg(f.source order by array_position('{event,operator,line}', f.source)))[1] as source,
               (array_agg(f.reference order by f.reference is null, array_position('{event,line,operator}', f.source)))[1] as reference,
               array_remove(array_agg(f.line_id order by f.line_id), null) as line_ids,
               coalesce(greatest(sum(f.minor) filter (where f.is_line and not f.is_return),
                                 max(f.withdrawn_minor) filter (where f.has_movements and f.is_counted)),
                        case when max(f.withdrawn_minor) > 0 then min(f.disputed_minor) else 0 end) as withdrawn,
               greatest(sum(f.minor) filter (where f.is_return), max(f.returned_minor) filter (where f.is_counted), 0) as returned,
               -- A small further debit in the balance's currency is no second chargeback.
               greatest(sum(f.withdrawals) filter (where f.is_line and (f.fee_currency = f.counted_currency or 2 * f.minor >= f.disputed_minor)),
                        max(f.withdrawals)) as withdrawals,
               array_remove(array_agg(f.status), null) as statuses,
               coalesce(greatest(sum(f.fee_minor) filter (where f.is_line), max(f.fee_minor) filter (where f.has_movements and not f.is_line)),
                        max(f.fee_minor), 0)
                   + coalesce(sum(f.return_fee_minor) filter (where f.is_line), min(f.return_fee_minor), 0) as fee_minor,
               (array_agg(f.fee_currency order by coalesce(f.fee_minor, f.return_fee_minor, 0) = 0, f.is_line desc, f.fee_currency))[1] as fee_currency,
               min(f.reason) as reason, max(f.evidence_due_at) as evidence_due_at, bool_or(f.is_answered) as is_answered, min(f.url) as url,
               min(f.reported_at) as reported_at
          from counted f group by f.dispute_no)
    select null::uuid, (paid).operation_id, (paid).provider_id,
           case when not s.is_extra and (paid).status <> 'Failed' then (paid).merchant_id end, s.source, s.reference, s.line_ids,
           case when t.taken = 0 and (s.withdrawn > 0 or 'inquiry_closed' = any (s.statuses) and 'open' <> all (s.statuses)) then 'won'
                when 'lost' = any (s.statuses) then 'lost'
                when 'won' = any (s.statuses) and s.withdrawals <= 1 then 'won'
                else 'open' end,
           s.withdrawn = 0 and s.statuses <@ '{inquiry,inquiry_closed}', s.is_answered, s.amount_minor, t.taken::bigint, s.currency,
           s.fee_minor::bigint, s.fee_currency, s.reason, s.evidence_due_at, s.url, (paid).status in ('Processing', 'Unknown'),
           s.reported_at, null::timestamptz
      from summed s
     cross join lateral (select greatest(0, s.withdrawn - case when s.returned = 0 and 'won' = any (s.statuses) then s.amount_minor
                                                               else s.returned end) as taken) t
     order by s.dispute_no
    loop
        return next result;
    end loop;
end
$$;
grant execute on function tekil.reported_disputes(tekil.payment, tekil.dispute_report, bigint[]) to tekil_engine;

-- Numbers the facts of a payment by the dispute that they describe. Sources rarely share an id, so each source is tried in passes:
--   1. a shared reference or transaction id;
--   2. an equal amount, with a dispute that this source has not described yet;
--   3. such a dispute with another amount, if a line or an event has no dispute reference or the two together exceed the payment.
-- What is left starts a dispute. A reversal line without its chargeback gets no number, and so has no effect yet.
create or replace function tekil.group_dispute_facts(paid tekil.payment, pending tekil.dispute_report, without_lines bigint[])
    returns tekil.dispute_fact[]
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    facts tekil.dispute_fact[] := array(select f from tekil.dispute_facts(paid, pending, without_lines) f
                                         order by f.reference, f.amount_minor desc, f.line_id);
    charged constant bigint := coalesce(paid.captured_minor, paid.amount_minor);
    fact tekil.dispute_fact;
    stage text;
    disputes int := 0;
begin
    foreach stage in array '{event,operator,unnamed,line,return}'::text[] loop
        for pass in 1 .. 4 loop
            for at in 1 .. cardinality(facts) loop
                fact := facts[at];
                continue when fact.dispute_no is not null or stage <> case when fact.is_return then 'return'
                    when fact.source = 'event' and fact.reference is null then 'unnamed' else fact.source end;
                select d.dispute_no into fact.dispute_no
                  from (select g.dispute_no, max(g.amount_minor) filter (where not g.is_return) as amount_minor,
                               bool_or(g.reference = fact.reference or g.source <> 'line' and g.names && fact.names) as is_named,
                               bool_or(g.currency = fact.currency and g.amount_minor = fact.amount_minor and not g.is_return) as is_equal,
                               bool_or(g.currency <> fact.currency) as is_converted,
                               -- An operator's reference is free text, and proves no difference.
                               bool_or(g.reference <> fact.reference and 'operator' not in (g.source, fact.source)) is true as is_other,
                               bool_or(g.source = fact.source and (g.source = 'line' or (g.reference is null) = (fact.reference is null)))
                                   as has_source,
                               -- A dispute that was won and opened again has a line for each round.
                               greatest(max(g.withdrawals), 1) as rounds, count(*) filter (where g.source = 'line' and not g.is_return) as lines,
                               bool_or(g.status = 'won') is true as is_won, bool_or(g.status = 'lost') is true as is_lost,
                               bool_or(g.is_extra) as is_extra, coalesce(sum(g.amount_minor) filter (where g.is_return), 0) as returned
                          from unnest(facts) g where g.dispute_no is not null group by g.dispute_no) d
                 cross join lateral (select d.is_converted or d.amount_minor + fact.amount_minor > charged as exceeds) x
                 where case when pass in (1, 4) then d.is_named
                            when d.is_extra <> fact.is_extra and not fact.is_return then false
                            when fact.is_return then not d.is_other and case pass when 2 then d.is_equal and d.returned = 0
                                                                                  else d.returned < d.amount_minor * d.rounds end
                            when d.has_source then stage = 'line' and d.lines < d.rounds and not d.is_other
                            when pass = 2 then d.is_equal and not d.is_other
                            when d.is_other then x.exceeds and not d.is_won
                            else x.exceeds or stage in ('line', 'unnamed') end
                 order by d.is_extra <> fact.is_extra, d.is_won desc, d.is_lost, d.dispute_no limit 1;
                if fact.dispute_no is null and pass = 4 and not fact.is_return then
                    disputes := disputes + 1;
                    fact.dispute_no := disputes;
                end if;
                facts[at] := fact;
            end loop;
        end loop;
    end loop;
    return facts;
end
$$;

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

-- What a settlement line in the balance's currency moves of a dispute in the payment's currency.
-- The dispute's largest withdrawal in that currency stands for its whole amount, and every other movement counts in
-- proportion, such as an adjustment for the exchange rate. `largest_minor` is the largest among its lines in that currency.
-- If no source has the withdrawal yet, the sale's rate applies. Without any rate, the line counts as the whole dispute.
create or replace function tekil.converted_minor(paid tekil.payment, line_currency text, line_minor bigint,
    disputed_minor bigint, largest_minor bigint, dispute_references text[], line_ids bigint[]) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    withdrawn constant bigint := greatest(
        largest_minor,
        (select max(-m."amountMinor")
           from tekil.dispute_report r, jsonb_to_recordset(r.movements) m ("amountMinor" bigint, currency text)
          where r.operation_id = paid.operation_id and r.reference = any (dispute_references)
            and m.currency = line_currency and m."amountMinor" < 0),
        (select max(abs(l.settled_minor)) from tekil.settlement_line l
          where l.line_id = any (line_ids) and l.amount_minor < 0 and l.settled_currency = line_currency));
begin
    return coalesce(
        round(line_minor::numeric * disputed_minor / nullif(withdrawn, 0)),
        (select round(line_minor * sum(l.amount_minor) / nullif(sum(l.settled_minor), 0)) from tekil.settlement_line l
          where l.payment_id = paid.operation_id and l.kind = 'sale' and l.settled_currency = line_currency),
        disputed_minor);
end
$$;
