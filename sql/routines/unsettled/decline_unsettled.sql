-- needs: unsettled/pays_merchant unsettled/settled_money operations/request_row
-- Verdicts as of tekil.post, for the withdrawals that exceed the settled money of a merchant who may withdraw only that.
-- The caller keeps those merchants' other withdrawals from being accepted meanwhile.
create or replace function tekil.decline_unsettled(requests tekil.request_row[]) returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    batch record;
    request tekil.request_row;
    room jsonb;
    total bigint;
    verdicts jsonb := '{}';
begin
    for batch in
        select m.merchant_id, q.currency, array_agg(requests[q.ordinality] order by q.ordinality) as requests, array_agg(q.account_id) as accounts,
               not bool_and(tekil.pays_merchant(r.provider_id, m.merchant_id)) as operator_pays
          from unnest(requests) with ordinality q
         cross join lateral (select x.merchant_id, x.provider_id from tekil.idempotency_record x where x.operation_id = q.operation_id offset 0) r
          join tekil.merchant m on m.merchant_id = r.merchant_id
         where q.kind = 'withdrawal' and q.refusal is null and m.withdraws_settled_only group by 1, 2
    loop
        select jsonb_object_agg(s.account_id, s.amount_minor), min(s.total_minor) into room, total
          from tekil.settled_money(batch.merchant_id, batch.currency, batch.accounts, batch.operator_pays) s;
        foreach request in array batch.requests loop
            if request.amount_minor > least(room[request.account_id::text]::bigint, total) then
                verdicts[request.operation_id::text] := '"insufficient_funds"';
            else
                room[request.account_id::text] := to_jsonb(room[request.account_id::text]::bigint - request.amount_minor);
                total := total - request.amount_minor;
            end if;
        end loop;
    end loop;
    return verdicts;
end
$$;
revoke all on function tekil.decline_unsettled from public;
grant execute on function tekil.decline_unsettled to tekil_engine;
