-- needs: actions/action_run days/days_to_close days/lock_ledger_until days/sum_days days/day_checklist days/store_closed_day
-- Closes the days of an approved request. It takes several executions: the ledger is locked in steps, and large days are summed in
-- slices, so that no execution nears the engine's limit of 5 s. The days themselves are stored together, in the last one.
create or replace function tekil.run_day_close(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    last_day constant date := held.object_id::date;
    later constant tekil.action_run := row (null, null, null);
    step text;
    carried tekil.closed_day_item[];
    closing record;
begin
    perform from tekil.ledger_calendar c where c.only_row for no key update;
    -- Another close or a change of zone may have had the lock. The next execution then finds the request stale.
    if held.object_version <> (select count(*) from tekil.closed_day)
       or held.effect #>> '{close,timeZone}' <> (select c.time_zone from tekil.ledger_calendar c where c.only_row) then
        return later;
    end if;
    step := tekil.lock_ledger_until((select max(d.ends_at) from tekil.days_to_close(last_day) d));
    if step = 'waiting' then
        return row (null, 'postings_open', null)::tekil.action_run;
    end if;
    -- An executed request would keep the code of its last wait.
    if step <> 'ready' or not tekil.sum_days(held.request_id, last_day, 25000, '1 second') or held.code is not null then
        return later;
    end if;
    carried := array(select i from tekil.day_checklist(last_day) i);
    if exists (select from unnest(carried) i where i.note is null) then
        return row ('stale', 'items_open', '{}')::tekil.action_run;
    end if;
    for closing in select * from tekil.days_to_close(last_day) d order by d.day loop
        perform tekil.store_closed_day(held.request_id, closing.day, closing.time_zone, closing.starts_at, closing.ends_at);
        insert into tekil.closed_day_item
        select closing.day, i.item, i.kind, i.object_id, i.provider_id, i.detail,
               case when i.item like 'case/%' then tekil.case_amount(i.object_id::bigint, closing.ends_at)
                    when i.kind <> 'clearing' then i.amount_minor else coalesce((
                   select -b.closing_minor from tekil.day_balance b join tekil.account_class k on k.purpose = 'clearing'
                    where (b.day, b.account_code, b.currency) = (closing.day, k.code || '-' || i.provider_id, i.currency)), 0) end,
               i.currency, i.since, i.note, i.operator_id, i.carried_at
          from unnest(carried) i
         where i.since < closing.ends_at and (i.since >= closing.starts_at or i.kind not in ('missing_file', 'quarantined_file'));
    end loop;
    delete from tekil.case_amount_change h where h.changed_at < (select d.ends_at from tekil.closed_day d where d.day = last_day);
    delete from tekil.day_carry c where c.day <= last_day;
    delete from tekil.day_close_progress;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_day_close(tekil.action_request) from public;
