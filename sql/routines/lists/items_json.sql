-- needs: payments/payment_body payments/with_charged stages/staged_json refunds/refund_json disputes/dispute_json transfers/transfer_json withdrawals/withdrawal_body
-- These items of a list, each as a GET by its id returns it.
create or replace function tekil.items_json(list text, merchant bigint, ids uuid[])
    returns table (id uuid, body text, refunded_amount text)
    language plpgsql stable rows 50
    set search_path = pg_catalog
as $$
begin
    case list
        when 'payments' then
            return query
            select i, case when p.operation_id is null then (
                               select tekil.payment_body(i, r.status, r.invoice_id, r.invoice_is_number, r.amount_minor, r.currency,
                                          null, null, null, r.created_at, null, r.metadata)
                                 from tekil.idempotency_record r where r.operation_id = i)
                           when p.stage is not null then tekil.staged_json(i)
                           else tekil.with_charged(tekil.payment_json(i, p.status, p.invoice_id, p.invoice_is_number, p.amount_minor,
                                    p.currency, c.exponent, p.provider_reference, p.decline_code, p.failure_code, p.created_at,
                                    p.completed_at, p.metadata), p.captured_minor, p.currency) end,
                   case when p.refunded_minor > 0 then tekil.amount_text(p.refunded_minor, c.exponent) end
              from unnest(ids) i
              left join tekil.payment p on p.operation_id = i
              left join tekil.currency c on c.code = p.currency;
        when 'refunds' then
            return query select i, (select tekil.refund_json(f) from tekil.refund f where f.refund_id = i), null from unnest(ids) i;
        when 'disputes' then
            return query select i, (select tekil.dispute_json(d) from tekil.dispute d where d.dispute_id = i), null from unnest(ids) i;
        when 'transfers' then
            return query select i, (select tekil.transfer_json(t) from tekil.merchant_transfer t where t.transfer_id = i), null from unnest(ids) i;
        when 'withdrawals' then
            return query select i, tekil.withdrawal_body(merchant, i), null from unnest(ids) i;
    end case;
end
$$;
revoke all on function tekil.items_json from public;
grant execute on function tekil.items_json to tekil_engine;
