-- needs: operations/request_row ledger/system_account withdrawals/daily_use_minor withdrawals/withdrawal_change
-- Writes the new withdrawals among the requests. One with a verdict of tekil.post is Failed. One that needs approval gets a request, and
-- its record is not due until that is decided. It runs as the owner, because an engine cannot write requests.
-- The caller keeps the merchants' other withdrawals from being accepted meanwhile.
create or replace function tekil.write_withdrawals(requests tekil.request_row[], verdicts jsonb, moment timestamptz) returns setof tekil.change_row
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    limits record;
    used numeric;
    reasons jsonb := '{}';
begin
    for limits in
        select g.*, m.approve_above * 10::numeric ^ c.exponent as threshold, coalesce(m.daily_limit, m.approve_above) * 10::numeric ^ c.exponent as daily
          from (select r.merchant_id, r.currency, array_agg(distinct r.provider_id) as providers,
                       array_agg(r.operation_id order by q.ordinality) as ids, array_agg(r.amount_minor order by q.ordinality) as amounts
                  from unnest(requests) with ordinality q join tekil.idempotency_record r on r.operation_id = q.operation_id
                 where q.kind = 'withdrawal' group by r.merchant_id, r.currency) g
          join tekil.merchant m on m.merchant_id = g.merchant_id join tekil.currency c on c.code = g.currency
    loop
        perform tekil.system_account('clearing', limits.currency, v.id) from unnest(limits.providers) v (id)
          where not exists (select from tekil.account a where a.kind = 'system' and a.purpose = 'clearing'
                               and (a.currency, a.provider_id) = (limits.currency, v.id));
        continue when limits.daily is null;
        used := tekil.daily_use_minor(limits.merchant_id, limits.currency);
        for i in 1 .. cardinality(limits.ids) loop
            continue when verdicts ? limits.ids[i]::text;
            if limits.amounts[i] > least(limits.threshold, limits.daily - used) then
                reasons[limits.ids[i]::text] := to_jsonb(case when limits.amounts[i] > limits.threshold then 'above_threshold' else 'daily_limit' end);
            else
                used := used + limits.amounts[i];
            end if;
        end loop;
    end loop;
    return query
    with made as (
        insert into tekil.withdrawal as w (withdrawal_id, merchant_id, idempotency_key, reference, account_id, provider_id, amount_minor, currency,
            destination, description, metadata, status, approval, sendable_at, decline_code, message_sequence, created_at, completed_at)
        select r.operation_id, r.merchant_id, r.idempotency_key, r.invoice_id, q.account_id, r.provider_id, r.amount_minor, r.currency,
               r.destination, r.description, r.metadata, coalesce(v.status, 'Processing'),
               case when reasons ? r.operation_id::text then 'pending' end, case when not reasons ? r.operation_id::text then r.created_at end,
               v.code, (v.code is not null)::int, r.created_at, v.at
          from unnest(requests) q join tekil.idempotency_record r on r.operation_id = q.operation_id
          left join (values ('Failed', 'insufficient_funds', moment)) v (status, code, at) on verdicts ? q.operation_id::text
         where q.kind = 'withdrawal'
        returning tekil.withdrawal_change(w, null, nullif(w.status, 'Processing'), jsonb_build_object('code', w.decline_code,
            'step', case w.status when 'Failed' then 'declined' else 'accepted' end, 'needsApproval', reasons -> w.withdrawal_id::text)) as change)
    select (m.change).* from made m;
    perform tekil.request_withdrawal(w, a.value) from jsonb_each_text(reasons) a join tekil.withdrawal w on w.withdrawal_id = a.key::uuid;
end
$$;
revoke all on function tekil.write_withdrawals from public;
grant execute on function tekil.write_withdrawals to tekil_engine;
