-- needs: unsettled/settled_money operations/request_row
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
        select m.merchant_id, q.currency, array_agg(requests[q.ordinality] order by q.ordinality) as requests, array_agg(q.account_id) as accounts
          from unnest(requests) with ordinality q
          join tekil.merchant m on m.merchant_id = (select r.merchant_id from tekil.idempotency_record r where r.operation_id = q.operation_id)
         where q.kind = 'withdrawal' and q.refusal is null and m.withdraws_settled_only group by 1, 2
    loop
        select jsonb_object_agg(s.account_id, s.amount_minor), min(s.total_minor) into room, total
          from tekil.settled_money(batch.merchant_id, batch.currency, batch.accounts) s;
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
