-- needs: console/version days/days_to_close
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
revoke all on function console.ledger_days() from public;
grant execute on function console.ledger_days() to tekil_support, tekil_auditor, tekil_admin;
