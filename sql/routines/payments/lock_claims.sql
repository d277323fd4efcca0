-- needs: payments/accept_row ledger/system_account
-- Accept's fence: locks, in key order, the records of claims that are still the caller's and not yet accepted. A claim
-- that does not come back is lost, or was accepted before. Opens collection and clearing accounts when first needed.
create or replace function tekil.lock_claims(operation_ids uuid[], lease_epochs bigint[]) returns tekil.accept_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    held tekil.accept_row[];
    without_account boolean;
    without_clearing boolean;
begin
    select array_agg(row (l.arrival, l.operation_id, l.merchant_id, l.idempotency_key, l.provider_id, l.payer_id,
               l.collection_id, l.customer_id, l.payment_type, l.invoice_id, l.invoice_is_number, l.amount_minor,
               l.currency, l.exponent, l.description, l.created_at, null,
               case when l.account_id is not null then 'account' when l.credit_account_id is null then 'token' else 'top_up' end,
               l.locked_until, l.lease_epoch, l.claim_event, l.claimed_by, l.metadata)::tekil.accept_row),
           bool_or(l.collection_id is null), bool_or(l.payer_id is null)
      into held, without_account, without_clearing
      from (select i.arrival, r.*, coalesce(r.credit_account_id, c.account_id) as collection_id, u.exponent,
                   coalesce(r.account_id, (select s.account_id from tekil.account s where s.kind = 'system' and s.purpose = 'clearing'
                                              and s.currency = r.currency and coalesce(s.provider_id, 0) = r.provider_id)) as payer_id
              from unnest(operation_ids, lease_epochs) with ordinality as i (operation_id, lease_epoch, arrival)
              join tekil.idempotency_record r on r.operation_id = i.operation_id and r.lease_epoch = i.lease_epoch
              join tekil.currency u on u.code = r.currency
              left join lateral ( -- a backward scan, as in tekil.account_row
                   select x.account_id from tekil.account x
                    where x.collection_of = r.merchant_id and x.currency between r.currency and r.currency
                    order by x.currency desc limit 1) c on true
             where r.completed_at is null and r.status <> 'Unknown'
               and not exists (select from tekil.payment p where p.operation_id = i.operation_id)
             order by r.merchant_id, r.idempotency_key for no key update of r) l;
    if without_account then
        insert into tekil.account (kind, purpose, collection_of, owner_name, currency, normal_side)
        select distinct 'merchant', 'collection', h.merchant_id, m.name || ' collection', h.currency, 'credit'
          from unnest(held) h join tekil.merchant m on m.merchant_id = h.merchant_id
         where h.collection_account_id is null
         order by h.merchant_id, h.currency
        on conflict do nothing;
        for at in 1 .. cardinality(held) loop
            held[at].collection_account_id := coalesce(held[at].collection_account_id, (select c.account_id from tekil.account c
                where c.collection_of = held[at].merchant_id and c.currency = held[at].currency));
        end loop;
    end if;
    if without_clearing then
        perform tekil.system_account('clearing', n.currency, n.provider_id)
           from (select distinct h.provider_id, h.currency from unnest(held) h where h.account_id is null order by 1, 2) n;
        for at in 1 .. cardinality(held) loop
            held[at].account_id := coalesce(held[at].account_id, tekil.system_account('clearing', held[at].currency, held[at].provider_id));
        end loop;
    end if;
    return coalesce(held, '{}');
end
$$;
revoke all on function tekil.lock_claims(uuid[], bigint[]) from public;
grant execute on function tekil.lock_claims(uuid[], bigint[]) to tekil_engine;
