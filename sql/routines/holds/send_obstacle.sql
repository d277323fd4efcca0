-- needs: unsettled/lost_its_cover refunds/is_netted holds/short_account holds/refund_room withdrawals/uses_reference accounts/account_problem setup/may_use_provider
-- Why a refund or a withdrawal that was never sent must not be sent now, or null:
-- account_owes | money_held | switched_off | reference_paid | not_refundable. The refund of an extra charge is nobody's money.
create or replace function tekil.send_obstacle(kind text, id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    if kind = 'withdrawal' then
        return (
            select coalesce((select min(s.reason) from tekil.short_account s where s.account_id = w.account_id), case
                       when exists (select from (select * from tekil.withdrawal x where x.reference = w.reference offset 0) o
                                     where o.merchant_id = w.merchant_id and o.withdrawal_id <> id and tekil.uses_reference(o)) then 'reference_paid'
                       when m.disabled or not m.withdrawals_allowed or tekil.account_problem(m.merchant_id, w.account_id, w.currency) is not null
                         or m.default_provider_id <> w.provider_id and not tekil.may_use_provider(m.merchant_id, w.provider_id) then 'switched_off'
                       when m.withdraws_settled_only and w.approval is not null then case when tekil.lost_its_cover(w) then 'money_held' end end)
              from tekil.withdrawal w join tekil.merchant m on m.merchant_id = w.merchant_id where w.withdrawal_id = id);
    end if;
    return (
        select coalesce((select min(case when not tekil.is_netted(f.operation_id) then s.reason end)
                           from tekil.short_account s where s.account_id = f.account_id), case
                   when f.merchant_key is not null and (m.disabled or not m.refunds_allowed) then 'switched_off'
                   when (select true from tekil.reconciliation_case c where c.operation_id = f.operation_id
                         union all select true from tekil.dispute d where d.operation_id = f.operation_id limit 1) is not null
                    and (select tekil.refund_room(p) from tekil.payment p where p.operation_id = f.operation_id) < 0 then 'not_refundable' end)
          from tekil.refund f join tekil.merchant m on m.merchant_id = f.merchant_id where f.refund_id = id and f.charge_reference is null);
end
$$;
revoke all on function tekil.send_obstacle from public;
grant execute on function tekil.send_obstacle to tekil_engine;
