-- The latest other payments for this payment's invoice: same merchant, invoice and payment type.
create or replace function tekil.invoice_payments(id uuid) returns setof tekil.payment
    language plpgsql stable rows 1
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
begin
    return query
    select o.* from tekil.payment p
     cross join lateral (select * from tekil.payment x
                          where x.invoice_id = p.invoice_id and x.merchant_id + 0 = p.merchant_id and x.payment_type = p.payment_type
                            and x.operation_id <> id
                          order by x.status = 'Failed', x.created_at desc limit 20) o
     where p.operation_id = id;
end
$$;
revoke all on function tekil.invoice_payments(uuid) from public;
