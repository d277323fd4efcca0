-- The commands for ledger days, and their upkeep.

-- name: no_time_limits
-- An export takes as long as its day is large and its reader is slow.
select set_config('statement_timeout', '0', true), set_config('idle_in_transaction_session_timeout', '0', true)

-- name: list
-- The newest $1 days of the ledger, each as a JSON object.
select json_build_object('day', d.day, 'status', d.status, 'timeZone', d.time_zone,
           'startsAt', tekil.utc_text(timestamptz 'epoch' + d.starts_us * interval '1 microsecond'),
           'endsAt', tekil.utc_text(timestamptz 'epoch' + d.ends_us * interval '1 microsecond'),
           'entries', d.entries, 'carried', d.carried, 'requestId', d.request_id, 'requestedBy', d.requested_by, 'approvedBy', d.approved_by,
           'closedAt', tekil.utc_text(timestamptz 'epoch' + d.closed_us * interval '1 microsecond'), 'digest', d.digest,
           'progress', p.entries || ' entries summed, ' || coalesce(
               'totals stored up to account ' || p.account_id || ' of ' || p.last_account_id,
               'up to ' || tekil.utc_text(timestamptz 'epoch' + p.until_us * interval '1 microsecond')))::text
  from console.ledger_days() d left join console.day_close_progress p using (request_id) order by d.day desc limit $1

-- name: find
-- The status of the day $1, written as YYYY-MM-DD: closed, open, earlier (before the first closed day), or no row.
select case when exists (select from tekil.closed_day c where c.day = d) then 'closed'
            when d < (select min(c.day) from tekil.closed_day c) then 'earlier' else 'open' end
  from tekil.parse_day($1) d where d is not null

-- name: checklist
-- The checklist of the day $1, each item as a JSON object.
select json_build_object('item', i.item, 'kind', i.kind, 'provider', i.provider, 'detail', i.detail,
           'amount', tekil.decimal_text(i.amount_minor, i.exponent), 'currency', i.currency,
           'since', tekil.utc_text(timestamptz 'epoch' + i.since_us * interval '1 microsecond'), 'carriedBy', i.carried_by,
           'carriedAt', tekil.utc_text(timestamptz 'epoch' + i.carried_us * interval '1 microsecond'), 'note', i.note)::text
  from console.day_items($1::date) i order by i.kind, i.since_us, i.item

-- name: open_export
-- Opens the report $2 of the closed days $1 to $5, with control totals if $3, as JSON objects if $4 and otherwise as
-- text. It is summed if $6, and uses the chart file $7 unless that is null.
declare day_export no scroll cursor for
with wanted (export) as materialized (
    select tekil.export_of($1::date, $5::date, $2::text, $3::boolean, $6::boolean,
                           tekil.read_chart(decode($7::text, 'hex'))))
select l from wanted w, tekil.export_text(w.export) l where not $4::boolean
union all
select j from wanted w, tekil.export_json(w.export) j where $4::boolean

-- name: default_chart
-- The lines of a chart file to start from.
select * from tekil.default_chart()

-- name: fetch_export
-- The next lines of the open export.
fetch 10000 from day_export

-- name: set_zone
-- Sets the time zone of the open days to $1, as $2. See tekil.set_ledger_zone.
select tekil.set_ledger_zone($1, $2)

-- name: zone
-- The time zone of the open days.
select c.time_zone from tekil.ledger_calendar c

-- name: note_activity
-- Notes which providers had payments in the next quarter of an hour. See tekil.note_provider_activity.
select tekil.note_provider_activity()

-- name: sum_closed
-- Sums closed days for the period report, for about a second. True if more is left. See tekil.sum_closed_days.
select tekil.sum_closed_days(25000, '1 second')
