-- needs: unsettled/withdrawal_limit
-- Raises the alarm of each merchant whose newly paid withdrawals among these took unsettled money, unless it is active.
-- The check reads every unreported payment. If it times out, the alarm is raised too, because a retry would stop the clearing report for good.
create or replace function tekil.flag_unsettled_withdrawals(ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    batch record;
    flagged text[] := '{}';
    has_timed_out boolean := false;
begin
    for batch in
        select m.merchant_id, m.name, w.currency
          from unnest(ids) i (id) cross join lateral (select * from tekil.withdrawal x where x.withdrawal_id = i.id offset 0) w
          join tekil.merchant m using (merchant_id)
         where w.status = 'Completed' and w.returned_at is null and not m.withdraws_settled_only and w.completed_at > now() - interval '1 day'
           and not exists (select from tekil.clearing_open_item o where o.operation_id = i.id offset 0)
           and not exists (
               select from tekil.alarm_event e
                where e.kind = 'unsettled_withdrawal' and e.subject = m.name and e.at > now() - interval '1 day'
                  and (e.at > w.completed_at or not exists (
                       select from tekil.alarm_answer a where (a.kind, a.subject, a.answer) = (e.kind, e.subject, 'acknowledged') and a.at > e.at)))
         group by 1, 2, 3
    loop
        begin
            continue when not has_timed_out and tekil.withdrawal_limit(batch.merchant_id, batch.currency, false, 0) = 0;
        exception when query_canceled then
            has_timed_out := true;
        end;
        flagged := flagged || batch.name;
    end loop;
    insert into tekil.alarm_event (kind, subject) select distinct 'unsettled_withdrawal', unnest(flagged);
end
$$;
revoke all on function tekil.flag_unsettled_withdrawals from public;
