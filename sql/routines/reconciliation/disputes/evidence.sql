-- From reports and settlement lines to disputes.
--
-- Three sources describe a dispute: the provider's events, operators' entries and settlement lines. They arrive in any
-- order, repeat each other, and rarely share an id. Adding each as it comes would post one chargeback twice, so a
-- payment's disputes are derived from all of its evidence, every time:
--   1. tekil.dispute_facts gives one fact for each source and reference, and one for each line.
--   2. tekil.group_dispute_facts decides which facts describe the same dispute.
--   3. tekil.dispute_from_facts merges each group. Money that two sources report counts once.
--
-- Nothing here writes or locks. follow.sql stores the result and posts the difference.

-- A payment's disputes as the evidence has them now, without their ids. For previews, `pending` adds a report and
-- without_lines removes lines.
create or replace function tekil.reported_disputes(paid tekil.payment, pending tekil.dispute_report default null,
    without_lines bigint[] default '{}') returns setof tekil.dispute
    language plpgsql stable security definer rows 1
    set search_path = pg_catalog
    set jit = off
as $$
declare
    facts tekil.dispute_fact[];
begin
    for facts in
        select array_agg(f) from unnest(tekil.group_dispute_facts(paid, pending, without_lines)) f
         where f.dispute_no is not null group by f.dispute_no order by f.dispute_no
    loop
        return next tekil.dispute_from_facts(paid, facts);
    end loop;
end
$$;
grant execute on function tekil.reported_disputes(tekil.payment, tekil.dispute_report, bigint[]) to tekil_engine;

-- Merges the facts of one dispute. Lines and the provider's movements outrank a bare status, and a win outranks a loss,
-- because a lost dispute can still be won on appeal.
create or replace function tekil.dispute_from_facts(paid tekil.payment, facts tekil.dispute_fact[])
    returns tekil.dispute
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    dispute tekil.dispute;
    is_extra boolean;
    statuses text[];
    moved record;
begin
    dispute.operation_id := paid.operation_id;
    dispute.provider_id := paid.provider_id;
    dispute.is_waiting := paid.status in ('Processing', 'Unknown');

    -- 1. Its amount, in the payment's currency if any source has that.
    select f.amount_minor, f.currency into dispute.amount_minor, dispute.currency from unnest(facts) f
     order by f.is_return, f.currency <> paid.currency, f.source <> 'line', f.reference is null, f.source,
              f.amount_minor desc
     limit 1;

    -- 2. Its description. The merchant never had the money of an extra charge or of a Failed payment.
    select (array_agg(f.source order by array_position('{event,operator,line}', f.source)))[1],
           (array_agg(f.reference order by f.reference is null, array_position('{event,line,operator}', f.source),
                                           f.reference))[1],
           array_remove(array_agg(f.line_id order by f.line_id), null), array_remove(array_agg(f.status), null),
           min(f.reason), max(f.evidence_due_at), bool_or(f.is_answered), min(f.url), min(f.reported_at),
           bool_or(f.is_extra and not f.is_return)
      into dispute.source, dispute.reference, dispute.line_ids, statuses,
           dispute.reason, dispute.evidence_due_at, dispute.is_answered, dispute.url, dispute.opened_at, is_extra
      from unnest(facts) f;
    dispute.merchant_id := case when not is_extra and paid.status <> 'Failed' then paid.merchant_id end;

    -- 3. Its fee: that of the lines or the movements, else that of any report, less what was returned.
    select coalesce(greatest(sum(f.fee_minor) filter (where f.source = 'line'),
                             max(f.fee_minor) filter (where f.has_movements and f.source <> 'line')),
                    max(f.fee_minor), 0)
           + coalesce(sum(f.return_fee_minor) filter (where f.source = 'line'), min(f.return_fee_minor), 0),
           (array_agg(f.fee_currency order by coalesce(f.fee_minor, f.return_fee_minor, 0) = 0, f.source <> 'line',
                                              f.fee_currency))[1]
      into dispute.fee_minor, dispute.fee_currency from unnest(facts) f;

    -- 4. What the provider has taken. A win that lists no returned money returns the disputed amount.
    moved := tekil.disputed_money(paid, facts, dispute.amount_minor, dispute.currency);
    dispute.taken_minor := greatest(0, moved.withdrawn - case
        when moved.returned = 0 and 'won' = any (statuses) then dispute.amount_minor else moved.returned end);

    -- 5. Its status. A second withdrawal after a win has opened it again.
    dispute.is_inquiry := moved.withdrawn = 0 and statuses <@ '{inquiry,inquiry_closed}';
    dispute.status := case
        when dispute.taken_minor = 0
         and (moved.withdrawn > 0 or 'inquiry_closed' = any (statuses) and 'open' <> all (statuses)) then 'won'
        when 'lost' = any (statuses) then 'lost'
        when 'won' = any (statuses) and moved.withdrawals <= 1 then 'won'
        else 'open' end;
    return dispute;
end
$$;

-- What the provider has withdrawn and returned for one dispute, in its currency. The lines add up. The reports describe
-- the same money, so the source that knows the most counts.
create or replace function tekil.disputed_money(paid tekil.payment, facts tekil.dispute_fact[], disputed_minor bigint,
    in_currency text, out withdrawn numeric, out returned numeric, out withdrawals bigint)
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    with fact as (
        select f.*, f.source = 'line' as is_line, f.currency = in_currency as is_counted,
               array_agg(f.reference) over () as dispute_references, array_agg(f.line_id) over () as dispute_lines,
               max(f.amount_minor) filter (where f.source = 'line' and not f.is_return) over (partition by f.currency)
                   as largest_minor
          from unnest(facts) f),
    counted as (
        select f.*, case when f.is_counted then f.amount_minor
                         when not f.is_line then disputed_minor
                         else tekil.converted_minor(paid, f.currency, f.amount_minor, disputed_minor, f.largest_minor,
                                                    f.dispute_references, f.dispute_lines) end as minor
          from fact f)
    select coalesce(greatest(sum(f.minor) filter (where f.is_line and not f.is_return),
                             max(f.withdrawn_minor) filter (where f.has_movements and f.is_counted)),
                    case when max(f.withdrawn_minor) > 0 then disputed_minor else 0 end),
           greatest(sum(f.minor) filter (where f.is_return), max(f.returned_minor) filter (where f.is_counted), 0),
           -- A small further debit in the balance's currency is no second chargeback.
           greatest(sum(f.withdrawals) filter (where f.is_line
                                                 and (f.fee_currency = in_currency or 2 * f.minor >= disputed_minor)),
                    max(f.withdrawals))
      into withdrawn, returned, withdrawals
      from counted f;
end
$$;

-- Numbers a payment's facts by the dispute that they describe. Each source in turn looks for its disputes, first by the
-- surest sign; see tekil.matching_dispute. A fact that finds none starts a dispute, which the next fact may then name.
-- A reversal line without its chargeback gets no number, and so has no effect yet.
create or replace function tekil.group_dispute_facts(paid tekil.payment, pending tekil.dispute_report,
    without_lines bigint[]) returns tekil.dispute_fact[]
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    facts tekil.dispute_fact[] := array(select f from tekil.dispute_facts(paid, pending, without_lines) f
                                         order by f.reference, f.amount_minor desc, f.line_id);
    charged constant bigint := coalesce(paid.captured_minor, paid.amount_minor);
    fact tekil.dispute_fact;
    turn text;
    pass text;
    disputes int := 0;
begin
    foreach turn in array '{event,operator,unnamed,line,return}'::text[] loop
        foreach pass in array '{name,equal_amount,other_amount,new}'::text[] loop
            for at in 1 .. cardinality(facts) loop
                fact := facts[at];
                continue when fact.dispute_no is not null or turn <> case
                    when fact.is_return then 'return'
                    when fact.source = 'event' and fact.reference is null then 'unnamed'
                    else fact.source end;
                fact.dispute_no := tekil.matching_dispute(fact, facts, replace(pass, 'new', 'name'), charged);
                if fact.dispute_no is null and pass = 'new' and not fact.is_return then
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

-- The dispute, among the facts that have a number, that this fact describes by the given sign:
--   name           they share a reference or a transaction id
--   equal_amount   they have the same amount, and this source has not described that dispute yet
--   other_amount   the fact has no dispute reference to go by, or two disputes would exceed the payment
create or replace function tekil.matching_dispute(fact tekil.dispute_fact, facts tekil.dispute_fact[], sign text,
    charged bigint) returns int
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    is_line constant boolean := fact.source = 'line';
    is_unnamed constant boolean := is_line or fact.source = 'event' and fact.reference is null;
begin
    return (
        with dispute as (
            select g.dispute_no, max(g.amount_minor) filter (where not g.is_return) as amount_minor,
                   bool_or(g.reference = fact.reference or g.source <> 'line' and g.names && fact.names) as is_named,
                   bool_or(g.currency = fact.currency and g.amount_minor = fact.amount_minor and not g.is_return)
                       as is_equal,
                   bool_or(g.currency <> fact.currency) as is_converted,
                   -- An operator's reference is free text, and proves no difference.
                   bool_or(g.reference <> fact.reference and 'operator' not in (g.source, fact.source)) is true
                       as has_other_name,
                   bool_or(g.source = fact.source and (is_line or (g.reference is null) = (fact.reference is null)))
                       as has_source,
                   -- A dispute that was won and opened again has a line for each round.
                   greatest(max(g.withdrawals), 1) as rounds,
                   count(*) filter (where g.source = 'line' and not g.is_return) as lines,
                   coalesce(sum(g.amount_minor) filter (where g.is_return), 0) as returned,
                   bool_or(g.status = 'won') is true as is_won, bool_or(g.status = 'lost') is true as is_lost,
                   bool_or(g.is_extra) as is_extra
              from unnest(facts) g where g.dispute_no is not null group by g.dispute_no)
        select d.dispute_no
          from dispute d
         cross join lateral (select d.is_converted or d.amount_minor + fact.amount_minor > charged as exceeds) both_of
         where case when sign = 'name' then d.is_named
                    -- A reversal belongs to a dispute that still has money to return.
                    when fact.is_return then not d.has_other_name and case sign
                        when 'equal_amount' then d.is_equal and d.returned = 0
                        else d.returned < d.amount_minor * d.rounds end
                    when d.is_extra <> fact.is_extra then false
                    when d.has_source then is_line and d.lines < d.rounds and not d.has_other_name
                    when sign = 'equal_amount' then d.is_equal and not d.has_other_name
                    when d.has_other_name then both_of.exceeds and not d.is_won
                    else both_of.exceeds or is_unnamed end
         order by d.is_extra <> fact.is_extra, d.is_won desc, d.is_lost, d.dispute_no limit 1);
end
$$;

-- The evidence about a payment's disputes: one fact for the reports of each source and reference, and one for each
-- chargeback or reversal line.
create or replace function tekil.dispute_facts(paid tekil.payment, pending tekil.dispute_report, without_lines bigint[])
    returns setof tekil.dispute_fact
    language plpgsql stable rows 3
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    reports tekil.dispute_report[];
    line record;
begin
    for reports in
        select array_agg(x.report)
          from (select r from tekil.dispute_report r where r.operation_id = paid.operation_id
                union all
                select pending where pending.source is not null) x (report)
         group by (x.report).source, (x.report).reference
    loop
        return next tekil.fact_of_reports(paid, reports);
    end loop;

    for line in
        select l as listed, f.imported_at
          from tekil.settlement_line l
          join tekil.settlement_file f on f.file_id = l.file_id and f.consequences <> 'held'
         where l.payment_id = paid.operation_id and l.kind in ('chargeback', 'chargeback_reversal')
           and l.is_booked and l.amount_minor <> 0 and l.line_id <> all (without_lines)
           and not exists (select from tekil.told_elsewhere(l))
    loop
        return next tekil.fact_of_line(paid, line.listed, line.imported_at);
    end loop;
end
$$;

-- What one source's reports say about one reference. Nothing depends on the order or repetition of events, until
-- tekil.with_rounds has overridden a win. An operator's later entry corrects an earlier one.
create or replace function tekil.fact_of_reports(paid tekil.payment, reports tekil.dispute_report[])
    returns tekil.dispute_fact
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    is_entered constant boolean := (reports[1]).source = 'operator';
    fact tekil.dispute_fact;
    said record;
    moved record;
begin
    fact.source := (reports[1]).source;
    fact.reference := (reports[1]).reference;
    fact.is_return := false;

    -- 1. The amount. The opening report knows it best.
    select coalesce(r.amount_minor, paid.captured_minor, paid.amount_minor), r.currency
      into fact.amount_minor, fact.currency from unnest(reports) r
     order by r.amount_minor is null, case when is_entered then r.reported_at end desc,
              array_position('{open,lost,won,inquiry,inquiry_closed}', r.status), r.amount_minor desc, r.currency
     limit 1;

    -- 2. The status: that of the latest round, else of the report with the most movements, else the strongest.
    select r.status into fact.status from unnest(reports) r
     order by case when is_entered then r.reported_at end desc,
              case when r.movements #>> '{0,id}' like 'round %' then r.reported_at end desc nulls last,
              coalesce(jsonb_array_length(r.movements), 0) desc,
              array_position('{won,lost,open,inquiry_closed,inquiry}', r.status)
     limit 1;

    -- 3. The description.
    select min(r.reason), min(r.url), min(r.reported_at), max(r.evidence_due_at),
           -- An appeal has a new deadline, and needs a new answer.
           (max(coalesce(r.evidence_due_at, 'infinity')) filter (where r.is_answered)
            >= coalesce(max(r.evidence_due_at), '-infinity')) is true,
           bool_or(tekil.is_extra_charge(paid, r.charge_reference))
      into fact.reason, fact.url, fact.reported_at, fact.evidence_due_at, fact.is_answered, fact.is_extra
      from unnest(reports) r;

    -- 4. The money: the movements if any are listed, else what the statuses imply.
    select array_agg('line ' || r.line_id) filter (where r.line_id is not null) as lines,
           bool_or(r.movements is not null) as lists_movements,
           max(r.amount_minor) filter (where r.status = 'won' and r.source = 'event' and r.movements is null) as won,
           (array_agg(r.fee_minor order by case when is_entered then r.reported_at end desc, r.fee_minor desc)
               filter (where r.fee_minor >= 0))[1] as fee,
           min(r.fee_minor) filter (where r.fee_minor < 0) as return_fee
      into said from unnest(reports) r;
    moved := tekil.sum_movements(reports, fact.amount_minor, fact.currency);
    fact.names := array_remove(fact.reference || moved.ids || said.lines, null);
    fact.withdrawals := moved.withdrawals;
    fact.has_movements := moved.withdrawals > 0;
    fact.withdrawn_minor := coalesce(moved.withdrawn, case
        when fact.status like 'inquiry%' or said.lists_movements and fact.status = 'open' then 0
        else fact.amount_minor end);
    fact.returned_minor := coalesce(moved.returned, said.won, 0);
    fact.fee_minor := coalesce(moved.fee, said.fee);
    fact.return_fee_minor := coalesce(moved.return_fee, said.return_fee);
    fact.fee_currency := coalesce(moved.fee_currency, fact.currency);
    return fact;
end
$$;

-- The sums of the distinct movements that these reports list, in the dispute's currency. Among movements in the
-- balance's currency, the largest withdrawal stands for the disputed amount, and the others count in proportion.
-- A small further debit is no second chargeback, and takes no more than is disputed.
create or replace function tekil.sum_movements(reports tekil.dispute_report[], disputed_minor bigint, in_currency text,
    out ids text[], out withdrawals bigint, out withdrawn numeric, out returned numeric,
    out fee numeric, out return_fee numeric, out fee_currency text)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    is_converted boolean;
begin
    with listed as (
        select distinct on (m.id) m.id, m."amountMinor" as minor, m."feeMinor" as fee_minor, m.currency
          from unnest(reports) r,
               jsonb_to_recordset(r.movements) m (id text, "amountMinor" bigint, "feeMinor" bigint, currency text)
         order by m.id, m."feeMinor" desc),
    sized as (
        select m.*, max(-m.minor) filter (where m.minor < 0) over (partition by m.currency) as largest from listed m),
    counted as (
        select m.*, case m.currency when in_currency then m.minor
                         else coalesce(m.minor::numeric * disputed_minor / m.largest, disputed_minor) end as counted
          from sized m)
    select array_agg(m.id),
           count(*) filter (where m.minor < 0 and (m.currency = in_currency or -2 * m.minor >= m.largest)),
           round(-sum(m.counted) filter (where m.minor < 0)), round(sum(m.counted) filter (where m.minor > 0)),
           sum(m.fee_minor) filter (where m.minor <= 0), sum(m.fee_minor) filter (where m.minor > 0), min(m.currency),
           bool_or(m.currency <> in_currency)
      into ids, withdrawals, withdrawn, returned, fee, return_fee, fee_currency, is_converted
      from counted m;
    if is_converted and withdrawn is not null then
        withdrawn := least(withdrawn, disputed_minor + coalesce(returned, 0));
    end if;
end
$$;

-- Whether a report's charge is a second one of this payment, which a duplicate_charge case knows.
create or replace function tekil.is_extra_charge(paid tekil.payment, charge text) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return charge is distinct from paid.provider_reference and exists (
        select from tekil.reconciliation_case_fact f
         where f.kind = 'duplicate_charge' and f.subject = paid.operation_id
           and f.truth = tekil.charge_reference(paid.operation_id, charge)
           and f.truth is distinct from paid.provider_reference);
end
$$;

-- What a chargeback or reversal line says.
create or replace function tekil.fact_of_line(paid tekil.payment, line tekil.settlement_line, imported_at timestamptz)
    returns tekil.dispute_fact
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    fact tekil.dispute_fact;
    names_own_charge boolean;
begin
    fact.source := 'line';
    fact.line_id := line.line_id;
    fact.reference := line.other_refs ->> 'dispute';
    fact.names := array_remove(array[fact.reference, line.other_refs ->> 'modification', line.provider_ref,
                                     line.original_ref, 'line ' || line.line_id], null);
    fact.reported_at := imported_at;
    fact.is_answered := false;

    fact.is_return := line.amount_minor > 0;
    fact.amount_minor := abs(line.amount_minor);
    fact.currency := line.currency;
    fact.has_movements := true;
    fact.withdrawals := (not fact.is_return)::int;
    fact.fee_minor := case when not fact.is_return then line.fee_minor end;
    fact.return_fee_minor := case when fact.is_return then line.fee_minor end;
    fact.fee_currency := coalesce(line.fee_currency, line.net_currency, line.settled_currency, line.currency);

    -- It is about an extra charge if it names a sale, and another sale settles the payment.
    select bool_or(m.line_id is not null or sale.provider_ref is not distinct from paid.provider_reference)
      into names_own_charge
      from tekil.settlement_line sale left join tekil.settlement_match m on m.line_id = sale.line_id
     where sale.payment_id = line.payment_id and sale.kind = 'sale'
       and sale.provider_ref in (line.provider_ref, line.original_ref)
       and (select f.consequences from tekil.settlement_file f where f.file_id = sale.file_id) <> 'held';
    fact.is_extra := names_own_charge is false and exists (
        select from tekil.settlement_match m
          join tekil.settlement_line sale on sale.line_id = m.line_id
          join tekil.settlement_file f on f.file_id = sale.file_id and f.consequences <> 'held'
         where m.leg_id = line.payment_id);
    return fact;
end
$$;

-- What a settlement line in the balance's currency moves of a dispute in the payment's currency.
-- The dispute's largest withdrawal in that currency stands for its whole amount, and every other movement counts in
-- proportion, such as an adjustment for the exchange rate. largest_minor is the largest of its lines in that currency.
-- If no source has the withdrawal yet, the sale's rate applies. Without a rate, the line counts as the whole dispute.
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
