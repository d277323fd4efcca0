-- needs: people/uuid_of payments/payment_by_key storage/key_record operations/refused_for console/metadata/with_metadata
-- The first stage of console.search: identifiers that have an index. `other` describes a match that is no row of console.record.
create or replace function tekil.indexed_matches(word text, prefix text, metadata_name text, metadata text)
    returns table (record_id uuid, other jsonb, found_by text)
    language plpgsql stable rows 2
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    -- A message's id begins with its operation's, after the stage that the console puts before it.
    id constant uuid := tekil.uuid_of(coalesce(substring(word from '^(?:[a-z]+:)?([0-9a-f-]{36})_'), word));
    key constant text collate "C" := word;
begin
    return query
    select h.record_id, null::jsonb, h.found_by from (
        select id, 'id'
         where exists (select from tekil.payment p where p.operation_id = id) or exists (select from tekil.refund f where f.refund_id = id)
            or exists (select from tekil.merchant_transfer t where t.transfer_id = id)
            or exists (select from tekil.withdrawal w where w.withdrawal_id = id) or exists (select from tekil.dispute d where d.dispute_id = id)
        union all
        select o.payment_id, 'step' from tekil.payment_step o where o.operation_id = id
        union all
        select coalesce((select w.withdrawal_id from tekil.withdrawal_posting w where w.transaction_id = id), t.operation_id), 'posting'
          from tekil.ledger_transaction t where t.transaction_id = id
        union all
        (select p.operation_id, 'key' from tekil.payment_by_key p where p.idempotency_key = key limit 8)
        union all
        select f.refund_id, 'key' from tekil.merchant m
         cross join lateral (select x.refund_id from tekil.refund x
                              where x.merchant_id = m.merchant_id and x.merchant_key = key and not x.key_reused offset 0) f
        union all
        select r.payment_id, 'step' from tekil.merchant m, tekil.key_record(m.merchant_id, word) r where r.kind in ('capture', 'cancellation')
        union all
        (select t.transfer_id, 'key' from tekil.merchant_transfer t where t.idempotency_key = word limit 8)
        union all
        (select w.withdrawal_id, 'key' from tekil.withdrawal w where w.idempotency_key = word limit 8)
        union all
        (select p.operation_id, 'invoice' from tekil.payment p where p.invoice_id = word order by p.created_at desc limit 8)
        union all
        (select w.withdrawal_id, 'reference' from tekil.withdrawal w where w.reference = word limit 8)
        union all
        (select t.transfer_id, 'reference' from tekil.merchant_transfer t where t.reference = word limit 8)
        union all
        (select f.refund_id, 'provider_reference' from tekil.refund f where f.provider_reference = word limit 8)
        union all
        (select w.withdrawal_id, 'provider_reference' from tekil.withdrawal w where w.provider_reference = word limit 8)
        union all
        (select d.dispute_id, 'provider_reference' from tekil.dispute d where d.reference = word limit 8)
        union all
        (select m.id, 'metadata' from console.with_metadata(metadata_name, metadata) m limit 8)
        union all
        select k, 'refused_key' from tekil.refused_for(word) k) h (record_id, found_by)
     where h.record_id is not null;
    return query
    select null::uuid, jsonb_build_object('kind', 'payout', 'record_id', p.payout_id, 'reference', p.names[1], 'amount_minor', p.amount_minor,
               'currency', p.currency, 'provider', (select v.name from tekil.provider v where v.provider_id = p.provider_id)), 'reference'
      from tekil.payout p where p.names[1] = word or p.payout_id = id limit 8;
    -- Only a plan for this pattern can use an index.
    return query execute $query$
        (select p.operation_id, null::jsonb, 'invoice' from tekil.payment p where p.invoice_id like $1
          order by p.invoice_id using operator(pg_catalog.~<~) limit 8)
        union all
        (select w.withdrawal_id, null, 'reference' from tekil.withdrawal w where w.reference like $1
          order by w.reference using operator(pg_catalog.~<~) limit 8)
        union all
        (select t.transfer_id, null, 'reference' from tekil.merchant_transfer t where t.reference like $1
          order by t.reference using operator(pg_catalog.~<~) limit 8) $query$ using prefix;
end
$$;
revoke all on function tekil.indexed_matches from public;
