-- needs: disputes/dispute_facts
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
revoke all on function tekil.group_dispute_facts(tekil.payment, tekil.dispute_report, bigint[]) from public;
