-- needs: operations/claim_row operations/internal_key storage/key_refusal recovery/pauses_older_engine operations/earlier_result
-- The one claim: stores each request whose key is free, under a lease for `instance`, and returns those that it stored.
-- The conflict has no target, because the profiles have different indexes. In the plain one, tombstones cause no conflict.
create or replace function tekil.claim_keys(claims tekil.claim_row[], instance uuid, lease interval)
    returns table (operation_id uuid, provider_id bigint)
    language plpgsql
as $$
declare
    moment constant timestamptz := clock_timestamp();
begin
    return query
    insert into tekil.idempotency_record as r (merchant_id, idempotency_key, operation_id, kind, payment_id, hash_version,
        request_hash, account_id, provider_id, customer_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency,
        description, payment_method, buyer, credit_account_id, checkout, destination, metadata, status, lease_holder, locked_until,
        lease_epoch, created_at, expires_at, claim_event, claimed_by)
    select c.*, 'Processing', instance, moment + lease, 1, moment,
           moment + (select m.key_retention from tekil.merchant m where m.merchant_id = c.merchant_id),
           nextval('tekil.key_event_event_id_seq'), instance
      from unnest(claims) c
     where case when (select s.key_profile = 'time' or isfinite(s.keys_dropped_before) from tekil.storage s)
                then c.idempotency_key = tekil.internal_key(c.operation_id) or tekil.key_refusal(c.idempotency_key) is null
                else true end
       -- A payment needs a payer, and its merchant may have no default account.
       and (c.kind not in ('payment', 'authorization') or num_nonnulls(c.account_id, c.payment_method) > 0)
       and (c.kind not in ('refund', 'withdrawal') or not tekil.pauses_older_engine(c, instance))
       and (select true from tekil.idempotency_record t
             where (select s.key_profile = 'plain' from tekil.storage s) and t.merchant_id = c.merchant_id
               and t.idempotency_key = c.idempotency_key and t.shrunk_at is not null) is null
       -- A retry must not run again after its record is gone. The accept refuses one whose payment is still in force.
       and case when c.kind in ('payment', 'authorization', 'checkout') and (
                     select true from (select x.operation_id, x.status from tekil.payment x where x.invoice_id = c.invoice_id offset 0) p
                      where p.status = 'Failed' or (select true from tekil.correction k where k.object_id = p.operation_id limit 1) limit 1) is null
                then true
                else tekil.earlier_result(c.merchant_id, c.idempotency_key, c.kind, c.payment_id, c.invoice_id, c.payment_type,
                                          c.amount_minor, c.currency) is null end
     order by c.merchant_id, c.idempotency_key collate "C"
    on conflict do nothing
    returning r.operation_id, r.provider_id;
end
$$;
revoke all on function tekil.claim_keys from public;
grant execute on function tekil.claim_keys to tekil_engine;
