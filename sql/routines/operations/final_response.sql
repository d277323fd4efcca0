-- needs: operations/finish_row payments/charge_body refunds/refund_json withdrawals/withdrawal_json
-- The response of an operation that has ended, from its rows. The body is null if tekil.key_response can derive it.
-- A step responds with its payment, and with the reason if it failed. A checkout's 202 follows its payment. Statements inline it.
create or replace function tekil.final_response(d tekil.finish_row, payment_id uuid) returns table (status smallint, body text)
    language sql stable
begin atomic
    select k.status::smallint, coalesce(d.response_body, case
        when d.kind = 'refund' then (select tekil.refund_text(f, (select u.exponent from tekil.currency u where u.code = f.currency))
                                       from tekil.refund f where f.refund_id = d.operation_id)
        when d.kind = 'withdrawal' then (select tekil.withdrawal_json(w) from tekil.withdrawal w where w.withdrawal_id = d.operation_id)
        when d.kind = 'payment' and d.outcome in ('charged', 'not_charged') then tekil.charge_body(d.operation_id)
        when d.kind = 'authorization' then (select case p.stage when 'Authorized' then tekil.staged_json(p.operation_id) end
                                              from tekil.payment p where p.operation_id = d.operation_id)
        when d.kind in ('capture', 'cancellation') and k.status = 402 then (
            select left(tekil.staged_json(s.payment_id, false), -1) || coalesce(',"declineCode":' || to_json(s.decline_code),
                       ',"failureCode":' || to_json(replace(s.failure_code, 'not_charged', 'not_executed')), '') || ',"retry":"new-key"}'
              from tekil.payment_step s where s.operation_id = d.operation_id) end)
      from (select case when d.kind = 'cancellation'
                        then (select case p.stage when 'Canceled' then 201 else 402 end from tekil.payment p where p.operation_id = payment_id)
                        when d.becomes = 'Failed' then 402 when d.kind = 'checkout' then 202 else 201 end as status offset 0) k;
end;
revoke all on function tekil.final_response from public;
grant execute on function tekil.final_response to tekil_engine;
