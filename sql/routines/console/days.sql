-- The ledger's days, their checklists and their exports.

-- The ledger's days up to today: closed, requested (a close is pending or approved), open, or running (not ended). Until the first
-- close it lists the last month.
create function console.ledger_days()
    returns table (day date, status text, time_zone text, starts_us bigint, ends_us bigint, entries bigint, carried bigint, request_id uuid,
                   requested_by text, approved_by text, closed_us bigint, digest text)
    language sql stable security definer rows 100
    set search_path = pg_catalog
    set jit = off
as $$
    with today as (
        select (statement_timestamp() at time zone c.time_zone)::date as day,
               ((select min(a.created_at) from tekil.account a where a.account_id = (select min(x.account_id) from tekil.account x))
                at time zone c.time_zone)::date as first_day
          from tekil.ledger_calendar c where c.only_row),
    days as (
        select d.day, d.time_zone, d.starts_at, d.ends_at, d.request_id, d.closed_at, d.digest from tekil.closed_day d
        union all
        select d.*, (select r.request_id from tekil.action_request r
                      where r.kind = 'close_day' and (r.state = 'approved' or r.state = 'pending' and r.expires_at > statement_timestamp())
                        and to_char(d.day, 'YYYY-MM-DD') between r.effect #>> '{close,firstDay}' and r.object_id
                      order by r.created_at limit 1), null, null
          from today t
         cross join lateral generate_series(0, case when exists (select from tekil.closed_day) then 0
                                                    else least(greatest(t.day - t.first_day, 1), 31) end) back
         cross join lateral tekil.days_to_close(t.day - back) d)
    select d.day, case when d.closed_at is not null then 'closed' when d.request_id is not null then 'requested'
                       when d.ends_at <= statement_timestamp() then 'open' else 'running' end,
           d.time_zone, (extract(epoch from d.starts_at) * 1000000)::bigint, (extract(epoch from d.ends_at) * 1000000)::bigint,
           case when d.closed_at is not null then (select coalesce(sum(p.entries), 0)::bigint from tekil.day_posting p where p.day = d.day) end,
           case when d.closed_at is not null then (select count(*) from tekil.closed_day_item i where i.day = d.day) end,
           d.request_id,
           (select o.login::text from tekil.action_request r join tekil.operator o on o.operator_id = r.requested_by where r.request_id = d.request_id),
           (select string_agg(o.login, ', ' order by x.at) from tekil.action_decision x join tekil.operator o on o.operator_id = x.decided_by
             where x.request_id = d.request_id and x.decision = 'approve'),
           (extract(epoch from d.closed_at) * 1000000)::bigint, d.digest
      from days d
$$;
grant execute on function console.ledger_days() to tekil_support, tekil_auditor, tekil_admin;

-- How far an approved close has come. It first sums its entries, and then goes through the accounts by number to store
-- their totals; until then `account_id` is null.
create view console.day_close_progress as
select p.request_id, p.entries, (extract(epoch from p.summed_until) * 1000000)::bigint as until_us,
       p.totalled_account as account_id, (select max(a.account_id) from tekil.account a) as last_account_id
  from tekil.day_close_progress p join tekil.action_request r on r.request_id = p.request_id
 where r.state = 'approved' and isfinite(p.summed_until);
grant select on console.day_close_progress to tekil_support, tekil_auditor, tekil_admin;

-- The time zone of the ledger's open days. Day close, Reports and Insights all count days in it.
create function console.business_zone() returns text
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select c.time_zone from tekil.ledger_calendar c where c.only_row
$$;
grant execute on function console.business_zone() to tekil_support, tekil_auditor, tekil_admin;

-- Carries items of a day's checklist, with a note. Null carries every item that is not carried yet.
create function console.carry_day_items(client_action_id uuid, day text, items text[], note text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'day.carry', jsonb_build_array(day, items, note));
begin
    if answer is null then
        answer := tekil.carry_day_items(tekil.caller(), tekil.parse_day(day), items, note);
        perform tekil.end_act(client_action_id, 'day.carry', day, answer, answer -> 'facts');
    end if;
    return answer;
end
$$;
grant execute on function console.carry_day_items(uuid, text, text[], text) to tekil_operations;

-- The trial balances of closed days. Credit balances are positive.
create view console.day_balance as
select b.day, b.account_code, b.account_name, b.currency, c.exponent, b.opening_minor, b.debit_minor, b.credit_minor, b.closing_minor
  from tekil.day_balance b join tekil.currency c on c.code = b.currency;
grant select on console.day_balance to tekil_support, tekil_auditor, tekil_admin;

-- The lines of a closed day's CSV file. See tekil.day_export.
create function console.day_export(of_day date, report text, with_totals boolean) returns setof text
    language sql stable security definer rows 1000
    set search_path = pg_catalog
as $$
    select * from tekil.day_export(of_day, report, with_totals)
$$;
grant execute on function console.day_export(date, text, boolean) to tekil_support, tekil_auditor, tekil_admin;

-- The number of lines in an export of these days, or null unless all of them are closed. With is_summed, the days are
-- one period. `chart` is null, or the bytes of a chart file.
create function console.export_size(first_day date, last_day date, report text, is_summed boolean, chart bytea)
    returns bigint
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select tekil.export_size(e)
      from tekil.export_of(first_day, last_day, report, true, is_summed, tekil.read_chart(chart)) e
$$;
grant execute on function console.export_size(date, date, text, boolean, bytea)
    to tekil_support, tekil_auditor, tekil_admin;

-- The parts of an export. console.period_export returns nothing until it has made every line, whereas this function and
-- console.export_lines, joined as in tekil.export_text, return the same lines part by part.
create function console.export_parts(first_day date, last_day date, report text, is_summed boolean, chart bytea)
    returns table (day date, since timestamptz, until timestamptz)
    language sql stable security definer rows 10
    set search_path = pg_catalog
as $$
    select * from tekil.export_parts(
        tekil.export_of(first_day, last_day, report, true, is_summed, tekil.read_chart(chart)))
$$;
grant execute on function console.export_parts(date, date, text, boolean, bytea)
    to tekil_support, tekil_auditor, tekil_admin;

-- The lines of one part of an export. `of_day`, `since` and `until` come from console.export_parts.
create function console.export_lines(first_day date, last_day date, report text, is_summed boolean, chart bytea,
    with_totals boolean, of_day date, since timestamptz, until timestamptz) returns setof text
    language sql stable security definer rows 1000
    set search_path = pg_catalog
as $$
    select l
      from tekil.check_day_export(of_day, report) d,
           tekil.export_of(first_day, last_day, report, with_totals, is_summed, tekil.read_chart(chart)) e,
           tekil.export_lines(e, of_day, case when e.is_summed then since else greatest(since, d.starts_at) end,
                              least(until, d.ends_at)) l
$$;
grant execute on function
    console.export_lines(date, date, text, boolean, bytea, boolean, date, timestamptz, timestamptz)
    to tekil_support, tekil_auditor, tekil_admin;

-- The checklist of an open day, or the items that a closed day carried. `previous_note` carried the item out of the last closed
-- day. Support does not read the notes.
create function console.day_items(of_day date)
    returns table (item text, kind text, object_id text, provider text, detail text, amount_minor numeric, currency text, exponent int,
                   since_us bigint, carried_by text, carried_us bigint, note text, previous_note text)
    language sql stable security definer rows 100
    set search_path = pg_catalog
    set jit = off
as $$
    select i.item, i.kind, i.object_id, v.name, i.detail, i.amount_minor, i.currency, c.exponent::int,
           (extract(epoch from i.since) * 1000000)::bigint, o.login::text, (extract(epoch from i.carried_at) * 1000000)::bigint,
           case when m.reads_notes then i.note end, case when m.reads_notes then p.note end
      from (select * from tekil.closed_day_item x where x.day = of_day
            union all
            select * from tekil.day_checklist(of_day) where of_day <= current_date + 2) i
     cross join (select (select console.reads_customers() or session_user = current_user) as reads_notes) m -- once
      left join tekil.provider v on v.provider_id = i.provider_id
      left join tekil.currency c on c.code = i.currency
      left join tekil.operator o on o.operator_id = i.operator_id
      left join tekil.closed_day_item p on p.item = i.item and p.day = (select max(d.day) from tekil.closed_day d where d.day < of_day)
$$;
grant execute on function console.day_items(date) to tekil_support, tekil_auditor, tekil_admin;

-- The lines of an export of closed days. See tekil.period_export.
create function console.period_export(first_day date, last_day date, report text, with_totals boolean) returns setof text
    language sql stable security definer rows 1000
    set search_path = pg_catalog
as $$
    select * from tekil.period_export(first_day, last_day, report, with_totals)
$$;
grant execute on function console.period_export to tekil_support, tekil_auditor, tekil_admin;
