-- The stages of console.search, from the cheapest to the dearest.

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
        (select case when o.kind in ('refund', 'withdrawal') then o.operation_id else o.payment_id end, k.known_by
           from tekil.operations_known_as(word) k
          cross join lateral (select * from tekil.operation x where x.operation_id = k.operation_id limit 1) o limit 8)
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
    return query
    select null::uuid, jsonb_build_object('kind', 'case', 'record_id', c.case_id::text, 'reference', c.kind,
               'amount_minor', c.at_risk_minor, 'currency', c.currency), 'case_number'
      from tekil.reconciliation_case c where c.case_id = substring(word from '^case ([0-9]{1,18})$')::bigint;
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

-- The second stage of console.search: references that only the provider or the bank gave, and withdrawals' destinations.
create or replace function tekil.reference_matches(word text) returns table (record_id uuid, other jsonb, found_by text)
    language plpgsql stable rows 2
    set search_path = pg_catalog
    set jit = off
as $$
declare
    known constant uuid[] := array(select k.operation_id from console.payments_known_as(word) k limit 8);
begin
    return query
    (select k, null::jsonb, 'provider_reference' from unnest(known) k)
    union all
    (select w.withdrawal_id, null, 'destination' from tekil.merchant m
      cross join lateral (select x.withdrawal_id, x.created_at from tekil.withdrawal x
                           where x.merchant_id = m.merchant_id and coalesce(x.destination, '') = word limit 1000) w
      where console.reads_customers() order by w.created_at desc limit 8);
    -- Another provider may use the same reference.
    return query
    with line as materialized (
        select l.line_id, l.file_id, l.payment_id, l.withdrawal_id, l.amount_minor, l.currency, l.provider_id
          from (select c.line_id from tekil.reconciliation_case c
                union select s.line_id from tekil.settlement_proposal s
                union select d.line_id from tekil.deposit d) n
         cross join lateral (select * from tekil.settlement_line x where x.line_id = n.line_id offset 0) l
         where word in (l.provider_ref, l.original_ref, l.merchant_ref, l.other_refs ->> 'bank') and coalesce(l.payment_id <> all (known), true)),
    reported as (
        select c.* from tekil.reconciliation_case c
         where c.line_id in (select l.line_id from line l)
            or c.case_id in (select f.case_id from tekil.reconciliation_case_fact f where f.facts ->> 'providerReference' = word))
    (select c.operation_id, case when c.operation_id is null then jsonb_build_object('kind', 'case', 'record_id', c.case_id::text,
                'reference', c.kind, 'amount_minor', c.at_risk_minor, 'currency', c.currency) end, 'case'
       from reported c order by c.case_id desc limit 8)
    union all
    (select null, jsonb_build_object('kind', 'file', 'record_id', l.file_id::text, 'amount_minor', l.amount_minor, 'currency', l.currency,
                'reference', (select f.name from tekil.settlement_file f where f.file_id = l.file_id)), 'line'
       from line l where not exists (select from reported c where c.line_id = l.line_id) limit 8)
    union all
    (select null, jsonb_build_object('kind', 'payout', 'record_id', p.payout_id, 'reference', p.names[1], 'amount_minor', p.amount_minor,
                'currency', p.currency), 'reference'
       from tekil.payout p where word = any (p.names[2:]) and word <> p.names[1] limit 8);
end
$$;

-- The third stage of console.search: the beginning of a key, an id or a provider's reference. Each index is read from
-- the word on, for a few rows. Payments have no such index for references, so only the newest 100,000 are read.
create or replace function tekil.beginning_matches(word text)
    returns table (record_id uuid, other jsonb, found_by text)
    language plpgsql stable rows 2
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    key constant text collate "C" := word;
    lowest constant uuid := tekil.uuid_of(word || substr('00000000-0000-0000-0000-000000000000', length(word) + 1));
begin
    return query
    select m.id, null::jsonb, m.found_by from (
        select p.*, 'key'
          from generate_series(0, (select max(x.key_generation) from tekil.payment x)) g
         cross join lateral (select x.operation_id, x.idempotency_key collate "default" from tekil.payment x
                              where x.key_generation = g::smallint and x.idempotency_key >= key
                              order by x.idempotency_key limit 8) p
        union all
        select f.*, 'key' from tekil.merchant n
         cross join lateral (select x.refund_id, x.merchant_key collate "default" from tekil.refund x
                              where x.merchant_id = n.merchant_id and x.merchant_key >= key and not x.key_reused
                              order by x.merchant_key limit 8) f
        union all
        (select t.transfer_id, t.idempotency_key, 'key' from tekil.merchant_transfer t
          where t.idempotency_key >= word order by 2 limit 8)
        union all
        (select w.withdrawal_id, w.idempotency_key, 'key' from tekil.withdrawal w
          where w.idempotency_key >= word order by 2 limit 8)
        union all
        (select f.refund_id, f.provider_reference, 'provider_reference' from tekil.refund f
          where f.provider_reference >= word order by 2 limit 8)
        union all
        (select w.withdrawal_id, w.provider_reference, 'provider_reference' from tekil.withdrawal w
          where w.provider_reference >= word order by 2 limit 8)
        union all
        (select d.dispute_id, d.reference, 'provider_reference' from tekil.dispute d
          where d.reference >= word order by 2 limit 8)
        union all
        (select p.operation_id, p.operation_id::text, 'id' from tekil.payment p
          where length(word) >= 8 and p.operation_id >= lowest order by 1 limit 8)) m (id, name, found_by)
     where starts_with(m.name collate "C", key) limit 8;
    if not found then
        return query
        select p.operation_id, null::jsonb, 'provider_reference'
          from (select x.operation_id, x.provider_reference from tekil.payment x
                 order by x.created_at desc limit 100000) p
         where starts_with(p.provider_reference collate "C", key) limit 8;
    end if;
end
$$;

-- The last stage of console.search: lists show the last eight characters of an id, and customers read out the end of an invoice.
-- A pattern with a gap in the middle also fits a payment's key. Only the newest 100,000 records of each kind are read.
create or replace function tekil.ending_matches(ending text) returns table (record_id uuid, other jsonb, found_by text)
    language plpgsql stable rows 2
    set search_path = pg_catalog
    set jit = off
as $$
declare
    short_id constant text := lower(substr(ending, 2) collate "C");
begin
    return query
    select n.id, null::jsonb, case when n.invoice ilike ending then 'invoice' when n.key like ending then 'key' else 'id' end
      from ((select p.operation_id, p.invoice_id, case when ending not like '\%%' then p.idempotency_key end
               from tekil.payment p order by p.created_at desc limit 100000)
            union all
            (select f.refund_id, null, null from tekil.refund f where length(short_id) = 8 order by f.created_at desc limit 100000)
            union all
            (select t.transfer_id, null, null from tekil.merchant_transfer t where length(short_id) = 8 order by t.created_at desc limit 100000)
            union all
            (select w.withdrawal_id, null, null from tekil.withdrawal w where length(short_id) = 8 order by w.created_at desc limit 100000)
            union all
            (select d.dispute_id, null, null from tekil.dispute d where length(short_id) = 8 limit 100000)) n (id, invoice, key)
     where n.invoice ilike ending or n.key like ending or right(n.id::text, 8) = short_id limit 8;
end
$$;

-- Anchors of tekil.customer_of for the first 8 customer ids of payments, and of wallets, that begin with a text. It
-- steps from one id to the next in the index, however many payments each has.
create or replace function tekil.customers_beginning(beginning text) returns setof text
    language plpgsql stable rows 8
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
begin
    return query
    with recursive customer (id, payment_id, place) as (
        (select p.customer_id, p.operation_id, 1 from tekil.payment p
          where p.customer_id >= beginning order by p.customer_id, p.created_at limit 1)
        union all
        select n.customer_id, n.operation_id, c.place + 1 from customer c
         cross join lateral (select p.customer_id, p.operation_id from tekil.payment p
                              where p.customer_id > c.id order by p.customer_id, p.created_at limit 1) n
         where c.place < 8)
    select 'payment/' || c.payment_id from customer c where starts_with(c.id, beginning)
    union all
    select 'account/' || w.account_id
      from (select a.account_id, a.owner_name from tekil.account a
             where a.is_wallet and a.owner_name >= beginning order by a.owner_name limit 8) w
     where starts_with(w.owner_name, beginning);
end
$$;
