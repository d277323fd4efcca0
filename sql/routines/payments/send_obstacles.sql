-- The last checks before money leaves: a refund or withdrawal is not sent while a case, a debt or a waiting event
-- speaks against it.

-- Those of these refunds and withdrawals that must not be sent for the first time now, each with the reason:
-- account_owes | money_held | switched_off | reference_paid | not_refundable.
-- It takes a whole batch, because a merchant's withdrawals share one limit. The refund of an extra charge is nobody's money.
create or replace function tekil.send_obstacles(ids uuid[]) returns table (operation_id uuid, obstacle text)
    language plpgsql stable strict
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    id uuid;
    withdrawals uuid[] := '{}';
begin
    foreach id in array ids loop
        operation_id := id;
        select coalesce(
                   (select min(case when not tekil.may_leave_debt(f.refund_id, f.operation_id) then s.reason end)
                      from tekil.short_account s where s.account_id = f.account_id),
                   case when f.merchant_key is not null and (m.disabled or not m.refunds_allowed) then 'switched_off'
                        when (select true from tekil.reconciliation_case c where c.operation_id = f.operation_id
                              union all
                              select true from tekil.dispute d where d.operation_id = f.operation_id limit 1) is not null
                         and (select tekil.refund_room(p) from tekil.payment p where p.operation_id = f.operation_id) < 0
                            then 'not_refundable' end)
          into obstacle
          from tekil.refund f join tekil.merchant m on m.merchant_id = f.merchant_id
         where f.refund_id = id and f.charge_reference is null;
        if not found then
            select coalesce(
                       (select min(s.reason) from tekil.short_account s where s.account_id = w.account_id),
                       case when exists (select from (select * from tekil.withdrawal x where x.reference = w.reference offset 0) o
                                          where o.merchant_id = w.merchant_id and o.withdrawal_id <> id and tekil.uses_reference(o))
                                then 'reference_paid'
                            when m.disabled or not m.withdrawals_allowed
                              or tekil.account_problem(m.merchant_id, w.account_id, w.currency) is not null
                              or m.default_provider_id <> w.provider_id and not tekil.may_use_provider(m.merchant_id, w.provider_id)
                                then 'switched_off' end)
              into obstacle
              from tekil.withdrawal w join tekil.merchant m on m.merchant_id = w.merchant_id where w.withdrawal_id = id;
            if found and obstacle is null then
                withdrawals := withdrawals || id;
            end if;
        end if;
        if obstacle is not null then
            return next;
        end if;
    end loop;
    if withdrawals <> '{}' then
        return query select unnest(tekil.uncovered_withdrawals(withdrawals)), 'money_held';
    end if;
end
$$;
grant execute on function tekil.send_obstacles to tekil_engine;

-- The same for one operation: its reason, or null.
create or replace function tekil.send_obstacle(kind text, id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select o.obstacle from tekil.send_obstacles(array[id]) o where kind in ('refund', 'withdrawal'));
end
$$;
grant execute on function tekil.send_obstacle to tekil_engine;

-- Whether a refund or a withdrawal must wait before its first send, because Tekil had acknowledged a provider's event
-- before it and has not applied that event yet. The event may be the chargeback or the refund that takes the same money.
-- A refund waits for the events of its payment, and a withdrawal for those of its merchant and its account. A dispute
-- that names only its charge may be anybody's.
-- Later events do not count, so a busy shop's withdrawal still gets its turn. Neither does one that has failed for
-- about an hour, which has a case.
create or replace function tekil.awaits_event(id uuid) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    dispute_status constant text := '"status"\s*:\s*"dispute';
    refund tekil.refund;
    withdrawal tekil.withdrawal;
begin
    select * into refund from tekil.refund f where f.refund_id = id;
    if found then
        return exists (
            select from tekil.provider_event e
             where e.ended_at is null and e.received_at <= refund.created_at and e.tries <= 7
               and (e.subject_id = refund.operation_id
                    or e.subject_id is null and e.provider_id = refund.provider_id and e.body ~ dispute_status));
    end if;
    select * into withdrawal from tekil.withdrawal w where w.withdrawal_id = id;
    return exists (
        select from tekil.provider_event e
         where e.state = 'waiting' and e.received_at <= withdrawal.sendable_at and e.tries <= 7
           and coalesce(
                   (select p.merchant_id = withdrawal.merchant_id or p.collection_account_id = withdrawal.account_id
                      from tekil.payment p where p.operation_id = e.subject_id),
                   (select w.merchant_id = withdrawal.merchant_id from tekil.withdrawal w where w.withdrawal_id = e.subject_id),
                   e.body ~ dispute_status));
end
$$;
grant execute on function tekil.awaits_event to tekil_engine;
