-- needs: payments/accept_row payments/charge_json payments/collection_account ledger/effect_row posting/transaction_row ledger/system_account
-- Locks the claims that are still the caller's and not yet accepted, takes their invoices, and writes a payment for each
-- that got its invoice. `losers` did not. `reservations` are what the payments need from their payers. All but `stages` are compact.
-- A payment with a request body gets its first attempt, if that needs neither a longer lease nor newer provider settings.
-- The attempt is part of the payment's row, unless its body must be stored.
create or replace function tekil.write_payments(operation_ids uuid[], lease_epochs bigint[], instance uuid, moment timestamptz,
    request_bodies text[], provider_versions int[], lease interval, margin interval,
    out written tekil.accept_row[], out reservations tekil.effect_row[], out stages tekil.transaction_row[], out losers uuid[],
    out stores_attempts boolean)
    language plpgsql
as $$
begin
    if operation_ids is null then
        return;
    end if;
    with held as (
        select i.arrival, r.operation_id, r.merchant_id, r.idempotency_key, r.provider_id, r.account_id, r.credit_account_id, r.customer_id,
               r.payment_type, r.invoice_id, r.invoice_is_number, r.amount_minor, r.currency, r.description, r.created_at, r.locked_until,
               r.lease_epoch, r.claim_event, r.claimed_by, r.metadata, r.kind = 'payment' as is_compact
          from unnest(operation_ids) with ordinality as i (operation_id, arrival)
          join tekil.idempotency_record r on r.operation_id = i.operation_id
         where r.lease_epoch = lease_epochs[i.arrival] and r.completed_at is null and r.status <> 'Unknown'
           and r.payment_id is null and r.kind <> 'withdrawal'
           and not exists (select from tekil.payment p where p.operation_id = i.operation_id)
         order by r.merchant_id, r.idempotency_key for no key update of r),
    taken as (
        insert into tekil.business_identity (merchant_id, invoice_id, payment_type, operation_id)
        select h.merchant_id, h.invoice_id, h.payment_type, h.operation_id from held h
         order by h.merchant_id, h.invoice_id collate "C", h.payment_type collate "C", h.arrival
        on conflict do nothing
        returning operation_id),
    planned as (
        select h.*, h.operation_id in (select t.operation_id from taken t) as has_invoice, s.send_before,
               case when h.account_id is not null then 'account' when h.credit_account_id is null then 'token' else 'top_up' end as source,
               s.is_derived is true as derives_attempt
          from held h
          left join lateral (
               select least(h.locked_until, h.created_at + v.send_deadline) - margin as send_before,
                      h.is_compact and h.lease_epoch = 1 and request_bodies[h.arrival] = tekil.charge_json(h.operation_id, h.invoice_id, h.amount_minor,
                          h.currency, (select u.exponent from tekil.currency u where u.code = h.currency)) as is_derived
                 from tekil.provider v
                where v.provider_id = h.provider_id and v.version = provider_versions[h.arrival] and h.locked_until >= moment + lease * 0.5
                  and least(h.locked_until, h.created_at + v.send_deadline) - margin > moment offset 0) s on true),
    paid as (
        insert into tekil.payment (operation_id, merchant_id, idempotency_key, account_id, collection_account_id, provider_id, customer_id,
            payment_type, invoice_id, invoice_is_number, amount_minor, currency, description, status, created_at, updated_at, source,
            claim_event, accept_event, accepted_at, accepted_by, claimed_by, metadata, stage, is_compact, provider_version, send_before, start_event)
        select d.operation_id, d.merchant_id, d.idempotency_key,
               coalesce(d.account_id, (select s.account_id from tekil.account s where s.kind = 'system' and s.purpose = 'clearing'
                                          and s.currency = d.currency and coalesce(s.provider_id, 0) = d.provider_id),
                        tekil.system_account('clearing', d.currency, d.provider_id)),
               coalesce(d.credit_account_id, ( -- a backward scan, as in tekil.account_row
                            select c.account_id from tekil.account c
                             where c.collection_of = d.merchant_id and c.currency between d.currency and d.currency
                             order by c.currency desc limit 1), tekil.collection_account(d.merchant_id, d.currency)),
               d.provider_id, d.customer_id, d.payment_type, d.invoice_id, d.invoice_is_number, d.amount_minor, d.currency, d.description,
               'Processing', d.created_at, moment, d.source, d.claim_event, nextval('tekil.key_event_event_id_seq'), moment, instance,
               nullif(d.claimed_by, instance), d.metadata, case when not d.is_compact then 'Processing' end, d.is_compact,
               case when d.derives_attempt then provider_versions[d.arrival] end,
               case when d.derives_attempt then d.send_before end, case when d.derives_attempt then nextval('tekil.key_event_event_id_seq') end
          from planned d where d.has_invoice)
    select array_agg(row (d.arrival, d.operation_id, d.source, d.account_id, d.amount_minor, d.currency, d.send_before,
                          not d.derives_attempt, null)::tekil.accept_row) filter (where d.has_invoice),
           array_agg(row (d.operation_id, 'reservation', null, d.account_id, -d.amount_minor, d.currency,
                          case when not d.is_compact then 'Active' end)::tekil.effect_row order by d.arrival)
               filter (where d.has_invoice and d.account_id is not null),
           array_agg(row (d.operation_id, 'charge', d.operation_id, null, null)::tekil.transaction_row) filter (where not d.is_compact),
           array_agg(d.operation_id) filter (where not d.has_invoice), bool_or(d.send_before is not null and not d.derives_attempt)
      into written, reservations, stages, losers, stores_attempts
      from planned d;
end
$$;
revoke all on function tekil.write_payments from public;
grant execute on function tekil.write_payments to tekil_engine;
