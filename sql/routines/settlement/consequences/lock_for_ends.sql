-- Locks everything that the ends of these payments, refunds and withdrawals touch, before the first of them, in the order that all keep:
-- records, payments, withdrawals, accounts, each by key. So ends that are made one after the other meet an engine's batches in order.
create or replace function tekil.lock_for_ends(payment_ids uuid[], other_ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform from tekil.idempotency_record r where r.operation_id = any (payment_ids || other_ids)
      order by r.merchant_id, r.idempotency_key for no key update;
    perform from tekil.payment p where p.operation_id = any (payment_ids) order by p.operation_id for no key update;
    perform from tekil.withdrawal w where w.withdrawal_id = any (other_ids) order by w.withdrawal_id for no key update;
    perform from tekil.account a
     where a.account_id in (select unnest(array[p.account_id, p.collection_account_id]) from tekil.payment p
                             where p.operation_id = any (payment_ids)
                            union all
                            select unnest(array[w.account_id, c.account_id]) from tekil.withdrawal w
                              join tekil.account c on c.kind = 'system' and c.purpose = 'clearing' and c.currency = w.currency
                               and c.provider_id = w.provider_id
                             where w.withdrawal_id = any (other_ids))
     order by a.account_id for no key update;
end
$$;
revoke all on function tekil.lock_for_ends(uuid[], uuid[]) from public;
grant execute on function tekil.lock_for_ends(uuid[], uuid[]) to tekil_engine;
