-- needs: unsettled/pays_merchant unsettled/withdrawal_limit ledger/account_balance operations/request_row
-- Verdicts as of tekil.post, for the withdrawals that exceed the limit of a merchant with --settled-only.
-- They use the limit in arrival order. One that its own account cannot cover uses none of it.
-- The caller keeps those merchants' other withdrawals from being accepted meanwhile.
create or replace function tekil.decline_unsettled(requests tekil.request_row[]) returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    batch record;
    request tekil.request_row;
    room bigint;
    available jsonb := '{}'; -- by account
    of_account bigint;
    verdicts jsonb := '{}';
begin
    for batch in
        select m.merchant_id, q.currency, array_agg(requests[q.ordinality] order by q.ordinality) as requests,
               sum(q.amount_minor)::bigint as amount_minor,
               not bool_and(tekil.pays_merchant(r.provider_id, m.merchant_id)) as operator_pays
          from unnest(requests) with ordinality q
         cross join lateral (select x.merchant_id, x.provider_id from tekil.idempotency_record x
                              where x.operation_id = q.operation_id offset 0) r
          join tekil.merchant m on m.merchant_id = r.merchant_id
         where q.kind = 'withdrawal' and q.refusal is null and m.withdraws_settled_only group by 1, 2
    loop
        room := tekil.withdrawal_limit(batch.merchant_id, batch.currency, batch.operator_pays, batch.amount_minor);
        foreach request in array batch.requests loop
            of_account := coalesce(available[request.account_id::text]::bigint,
                (select b.available_minor from tekil.account_balance b where b.account_id = request.account_id));
            if request.amount_minor > least(of_account, room) then
                verdicts[request.operation_id::text] := '"insufficient_funds"';
            else
                available[request.account_id::text] := to_jsonb(of_account - request.amount_minor);
                room := room - request.amount_minor;
            end if;
        end loop;
    end loop;
    return verdicts;
end
$$;
revoke all on function tekil.decline_unsettled from public;
grant execute on function tekil.decline_unsettled to tekil_engine;
