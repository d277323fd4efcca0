-- needs: unsettled/settled_money
-- Raises the alarm of each merchant whose newly paid withdrawals among these took unsettled money, unless it is active.
create or replace function tekil.flag_unsettled_withdrawals(ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.alarm_event (kind, subject)
    select distinct 'unsettled_withdrawal', g.name
      from (select m.merchant_id, m.name, w.currency, array_agg(w.account_id) as accounts
              from unnest(ids) i (id) cross join lateral (select * from tekil.withdrawal x where x.withdrawal_id = i.id offset 0) w
              join tekil.merchant m using (merchant_id)
             where w.status = 'Completed' and w.returned_at is null and not m.withdraws_settled_only and w.completed_at > now() - interval '1 day'
               and not exists (select from tekil.clearing_open_item o where o.operation_id = i.id offset 0)
               and not exists (
                   select from tekil.alarm_event e
                    where e.kind = 'unsettled_withdrawal' and e.subject = m.name and e.at > now() - interval '1 day'
                      and (e.at > w.completed_at or not exists (
                           select from tekil.alarm_answer a where (a.kind, a.subject, a.answer) = (e.kind, e.subject, 'acknowledged') and a.at > e.at)))
             group by 1, 2, 3) g
     cross join lateral tekil.settled_money(g.merchant_id, g.currency, g.accounts, false) s
     where least(s.amount_minor, s.total_minor) < 0;
end
$$;
revoke all on function tekil.flag_unsettled_withdrawals from public;
