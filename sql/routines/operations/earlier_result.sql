-- The operation that the same request made under this key, for a key whose record is gone or has lost its hash.
-- It compares only members that an erasure keeps. `reference_` is a payment's invoice.
-- The keys of refunds and wallets can never be used again; see payments.target and tekil.open_wallet.
create or replace function tekil.earlier_result(merchant bigint, key text, of_kind text, payment uuid, reference_ text, of_type text,
    amount bigint, in_currency text) returns uuid
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    if of_kind in ('payment', 'authorization', 'checkout') then
        return (select p.operation_id from (select * from tekil.payment x where x.invoice_id = reference_ offset 0) p
                 where (p.merchant_id, p.idempotency_key, p.payment_type, p.amount_minor, p.currency) = (merchant, key, of_type, amount, in_currency)
                 order by p.created_at desc limit 1);
    elsif of_kind in ('capture', 'cancellation') then
        return (select s.operation_id from (select * from tekil.payment_step x where x.payment_id = payment offset 0) s
                 where (s.merchant_id, s.merchant_key, s.kind, s.amount_minor) = (merchant, key, of_kind, amount)
                 order by s.created_at desc limit 1);
    elsif of_kind = 'withdrawal' then
        return (select w.withdrawal_id from (select * from tekil.withdrawal x where x.idempotency_key = key offset 0) w
                 where (w.merchant_id, w.reference, w.amount_minor, w.currency) = (merchant, reference_, amount, in_currency)
                 order by w.created_at desc limit 1);
    elsif of_kind = 'transfer' then
        return (select t.transfer_id from (select * from tekil.merchant_transfer x where x.idempotency_key = key offset 0) t
                 where (t.merchant_id, t.reference, t.amount_minor, t.currency) = (merchant, reference_, amount, in_currency)
                 order by t.created_at desc limit 1);
    end if;
    return null;
end
$$;
revoke all on function tekil.earlier_result from public;
grant execute on function tekil.earlier_result to tekil_engine;
