-- needs: storage/key_record payments/payment_by_key lists/items_json refunds/refund_body accounts/account_json versions/versioned_json
-- What a merchant's idempotency key was used for, at any age, with the object as a GET of its location returns it. No row: nothing.
-- Of a key that was used again after its tombstone, it is the latest use in the list `preferred`, or else in any.
create or replace function tekil.operation_by_key(merchant bigint, key text, preferred text)
    returns table (list text, kind text, status text, location text, body text, refunded_amount text, id uuid)
    language plpgsql stable rows 1
    set search_path = pg_catalog
as $$
declare
    used record;
begin
    with uses (kind, id, payment, account, status, at) as (
        select r.kind, r.operation_id, r.payment_id, r.account_id, r.status, 'infinity'::timestamptz from tekil.key_record(merchant, key) r
        union all
        select 'payment', p.operation_id, null, null,
               coalesce((select s.status from tekil.payment_step s where s.operation_id = p.operation_id), p.status), p.created_at
          from (select * from tekil.payment_by_key x where x.idempotency_key = key offset 0) p where p.merchant_id = merchant
        union all
        select 'refund', f.refund_id, f.operation_id, null, f.status, f.created_at
          from tekil.refund f where f.merchant_id = merchant and f.merchant_key = key and not f.key_reused
        union all
        select 'transfer', t.transfer_id, null, null, t.status, t.created_at
          from (select * from tekil.merchant_transfer x where x.idempotency_key = key offset 0) t where t.merchant_id = merchant
        union all
        select 'withdrawal', w.withdrawal_id, null, null, w.status, w.created_at
          from (select * from tekil.withdrawal x where x.idempotency_key = key offset 0) w where w.merchant_id = merchant
        union all
        select s.kind, s.operation_id, s.payment_id, null, s.status, s.created_at from tekil.payment_step s
         where s.merchant_key = key collate "C" and s.kind in ('capture', 'cancellation') and s.completed_at is not null and s.merchant_id = merchant
        union all
        select 'account', e.operation_id, null, (e.facts ->> 'accountId')::bigint, 'Completed', e.at from tekil.key_event e
         where e.merchant_id = merchant and e.idempotency_key = key and e.kind = 'claimed' and e.facts ? 'accountId')
    select u.*, l.name as list into used from uses u
     cross join lateral (select case when u.kind in ('refund', 'transfer', 'withdrawal', 'account') then u.kind || 's' else 'payments' end) l (name)
     order by l.name is distinct from preferred, u.at desc limit 1;
    if not found then
        return;
    end if;
    id := used.id;
    list := used.list;
    kind := case when used.kind in ('authorization', 'checkout') then 'payment' else used.kind end;
    status := used.status;
    if list = 'accounts' then
        location := '/accounts/' || used.account;
        body := tekil.account_json(merchant, used.account);
    elsif list = 'refunds' then
        location := '/payments/' || used.payment || '/refunds/' || used.id;
        body := tekil.versioned_json(merchant, tekil.refund_body(used.id));
    else
        select '/' || list || '/' || j.id, tekil.versioned_json(merchant, j.body), j.refunded_amount into location, body, refunded_amount
          from tekil.items_json(list, merchant, array[coalesce(used.payment, used.id)]) j;
    end if;
    return next;
end
$$;
revoke all on function tekil.operation_by_key from public;
grant execute on function tekil.operation_by_key to tekil_engine;
