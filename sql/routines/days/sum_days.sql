-- needs: days/days_to_close days/slice_end days/sum_entries
-- Sums the days of a close into tekil.day_close_sum, in slices of at most `most` entries, and stops after `budget`. Returns whether
-- it has finished; the next call continues. The first close also sums all earlier history.
create or replace function tekil.sum_days(request uuid, last_day date, most int, budget interval) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    deadline constant timestamptz := clock_timestamp() + budget;
    reached timestamptz;
    period record;
    until timestamptz;
begin
    insert into tekil.day_close_progress values (request, coalesce((select max(d.ends_at) from tekil.closed_day d), '-infinity'))
    on conflict do nothing;
    select p.summed_until into reached from tekil.day_close_progress p where p.request_id = request;
    for period in
        select d.day, d.ends_at from tekil.days_to_close(last_day) d
        union all
        select '-infinity', min(d.starts_at) from tekil.days_to_close(last_day) d
        order by 1
    loop
        while reached < period.ends_at loop
            if until is not null and clock_timestamp() >= deadline then
                return false;
            end if;
            until := tekil.slice_end(reached, period.ends_at, most);
            insert into tekil.day_close_sum as s (day, kind, account_code, currency, is_credit, entries, amount_minor, checksum, request_id)
            select e.day, e.kind, e.account_code, e.currency, e.is_credit, e.entries, e.amount_minor, e.checksum, request
              from tekil.sum_entries(period.day, reached, until) e
            on conflict (request_id, day, kind, account_code, currency, is_credit) do update
               set entries = s.entries + excluded.entries, amount_minor = s.amount_minor + excluded.amount_minor,
                   checksum = s.checksum + excluded.checksum;
            reached := until;
            update tekil.day_close_progress p set summed_until = reached where p.request_id = request;
        end loop;
    end loop;
    return true;
end
$$;
revoke all on function tekil.sum_days(uuid, date, int, interval) from public;
