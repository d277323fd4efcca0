-- needs: disputes/reported_disputes
-- A win outranks every other status. A report that must override it, or a later loss, gets the movements that it implies: the fewest
-- rounds of withdrawal and return that change the money. Lines that list the same movements later then add nothing.
create or replace function tekil.with_rounds(paid tekil.payment, report tekil.dispute_report, known tekil.dispute)
    returns tekil.dispute_report
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    -- The number of disputes falls if a line without a reference turns out to be this round.
    before constant numeric[] := (select array[sum(d.taken_minor), count(*)] from tekil.reported_disputes(paid) d);
    earlier jsonb;
    tried tekil.dispute_report := report;
begin
    if (report.status in ('open', 'lost', 'won') and report.movements is null and not known.is_inquiry) is not true then
        return report;
    end if;
    tried.movements := (select r.movements from tekil.dispute_report r
                         where r.operation_id = paid.operation_id and r.movements #>> '{0,id}' like 'round % ' || known.dispute_id
                         order by r.report_id desc limit 1);
    if (known.status = 'won') = (report.status = 'won') or report.source = 'event' and tried.movements is null then
        return tried;
    end if;
    earlier := tried.movements;
    for rounds in 2 .. 20 loop
        if (select array[sum(d.taken_minor), count(*)] from tekil.reported_disputes(paid, tried) d) <> before then
            return tried;
        end if;
        select jsonb_agg(jsonb_build_object('id', concat_ws(' ', 'round', n, known.dispute_id), 'currency', known.currency, 'amountMinor',
                   coalesce((earlier -> (n - 1) -> 'amountMinor')::bigint, case
                       when n = 2 * rounds then least(report.amount_minor, known.taken_minor) when n % 2 = 0 then known.amount_minor
                       when n = 2 * rounds - 1 and report.status <> 'won' then -least(report.amount_minor, known.amount_minor)
                       else -known.amount_minor end)) order by n)
          into tried.movements from generate_series(1, 2 * rounds - (report.status <> 'won')::int) n;
    end loop;
    return report;
end
$$;
revoke all on function tekil.with_rounds from public;
