-- A transfer moves money between two of a merchant's accounts.
--
-- It needs no provider, so its claim, posting and response share one transaction, and it is never Unknown. A reference
-- is used by one Completed transfer, as an invoice is by one payment.
--
-- Locks: keys, references, accounts, each in order.

-- Makes a batch of transfers. A claim has the reference in invoice_id, and the target in credit_account_id. No two of
-- a batch may share a merchant and a reference. Too little money is a Failed transfer.
-- Outcomes: those of tekil.repeat_of and of tekil.transfer_refusal. The latter leave the key free.
create or replace function tekil.make_transfers(claims tekil.claim_row[], instance uuid)
    returns table (operation_id uuid, outcome text, first_id uuid, response_status smallint, body text)
    language plpgsql security definer
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    won uuid[];
    valid tekil.claim_row[];
    refusals jsonb;
    verdicts jsonb;
    decided tekil.finish_row[];
begin
    -- 1. Claim the keys, and lock the references.
    won := array(select k.operation_id from tekil.claim_keys(claims, instance, '0') k);
    perform pg_advisory_xact_lock('tekil.merchant_transfer'::regclass::oid::int, l.key)
       from (select hashtext(c.merchant_id || ' ' || c.invoice_id) as key from unnest(claims) c order by 1) l;

    -- 2. Check the claims, and drop the refused ones.
    select array_agg(c) filter (where r.outcome is null), jsonb_agg(r) filter (where r.outcome is not null)
      into valid, refusals
      from unnest(claims) c left join tekil.transfer_refusal(c) r on true
     where (c.operation_id in (select unnest(won))) is true;
    if refusals is not null then
        perform tekil.drop_claims(array_agg(r.id), array_agg(jsonb_strip_nulls(jsonb_build_object(
                    'firstOperationId', r.first_id,
                    'code', replace(r.outcome, 'reference_used', 'duplicate-operation')))), instance, clock_timestamp())
           from jsonb_to_recordset(refusals) r (id uuid, outcome text, first_id uuid);
        return query
        select r.id, r.outcome, r.first_id, null::smallint, r.member
          from jsonb_to_recordset(refusals) r (id uuid, outcome text, first_id uuid, member text);
    end if;

    -- 3. Move the money.
    verdicts := tekil.post(
        array(select tekil.transaction_row(transaction_id => c.operation_id, kind => 'transfer',
                                           posted_by => 'merchant ' || c.merchant_id) from unnest(valid) c),
        array(select unnest(tekil.entry_pair(c.operation_id, c.account_id, c.credit_account_id, c.amount_minor,
                                             c.currency)) from unnest(valid) c),
        clock_timestamp(), may_decline => true);

    -- 4. Write the transfers and their responses.
    decided := tekil.write_transfers(valid, verdicts, instance);
    perform tekil.close_operations(decided, clock_timestamp());

    return query
    select d.operation_id, 'done', d.operation_id, case d.becomes when 'Completed' then 201 else 402 end::smallint,
           d.response_body
      from unnest(decided) d
    union all
    select l.operation_id, r.outcome, r.first_id, r.response_status, r.body
      from (select c, c.operation_id from unnest(claims) c where c.operation_id not in (select unnest(won)) offset 0) l,
           tekil.repeat_of(l.c) r;
end
$$;
grant execute on function tekil.make_transfers to tekil_engine;

-- The first reason to refuse a transfer, if it has one. Statements inline this function. Outcomes:
--   no_account, other_currency   `member` names the request's member
--   above_limit                  the merchant's limit for one payment holds, unless its own collection account pays
--   reference_used               first_id is that transfer
create or replace function tekil.transfer_refusal(c tekil.claim_row)
    returns table (id uuid, outcome text, member text, first_id uuid)
    language sql stable
begin atomic
    select c.operation_id, x.outcome, x.member, x.first_id
      from (values (1, tekil.account_problem(c.merchant_id, c.account_id, c.currency), 'fromAccountId', null::uuid),
                   (1, tekil.account_problem(c.merchant_id, c.credit_account_id, c.currency), 'toAccountId', null)
            union all
            select 2, 'above_limit', null, null from tekil.merchant m
             where m.merchant_id = c.merchant_id and m.amount_limit is not null
               and c.amount_minor > m.amount_limit
                                    * 10::numeric ^ (select u.exponent from tekil.currency u where u.code = c.currency)
               and (select a.collection_of from tekil.account a where a.account_id = c.account_id)
                   is distinct from m.merchant_id
            union all
            select 3, 'reference_used', null, t.transfer_id
              from (select y.transfer_id, y.merchant_id, y.status from tekil.merchant_transfer y
                     where y.reference = c.invoice_id offset 0) t
             where t.merchant_id = c.merchant_id and t.status = 'Completed'
            offset 0) x (place, outcome, member, first_id)
     where x.outcome is not null
     order by x.place, x.outcome, x.member limit 1;
end;

-- Writes posted and declined transfers with their events, and returns them for tekil.close_operations.
-- They are dated after the wait for their accounts, so that none commits behind a list's cursor.
create or replace function tekil.write_transfers(claims tekil.claim_row[], verdicts jsonb, instance uuid)
    returns tekil.finish_row[]
    language plpgsql
as $$
declare
    decided tekil.finish_row[];
begin
    with made as (
        insert into tekil.merchant_transfer as t (
               transfer_id, merchant_id, idempotency_key, reference, from_account_id, to_account_id,
               amount_minor, currency, description, metadata, created_at,
               status)
        select c.operation_id, c.merchant_id, c.idempotency_key, c.invoice_id, c.account_id, c.credit_account_id,
               c.amount_minor, c.currency, c.description, c.metadata, clock_timestamp(),
               case when verdicts ? c.operation_id::text then 'Failed' else 'Completed' end
          from unnest(claims) c
        returning t.*, tekil.transfer_json(t) as response),
    events as (
        insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
        select t.merchant_id, t.idempotency_key, t.transfer_id, 'transfer', instance,
               jsonb_build_object('status', t.status, 'amountMinor', t.amount_minor), t.created_at
          from made t)
    select array_agg(tekil.finish_row(
               operation_id => t.transfer_id, kind => 'transfer', merchant_id => t.merchant_id,
               idempotency_key => t.idempotency_key, amount_minor => t.amount_minor, currency => t.currency,
               asked => false, is_overtaken => false, was => 'Processing', becomes => t.status,
               response_body => t.response))
      into decided from made t;
    return decided;
end
$$;

-- The JSON that a merchant gets for a transfer.
create or replace function tekil.transfer_json(t tekil.merchant_transfer) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    digits constant int := (select c.exponent from tekil.currency c where c.code = t.currency);
begin
    return '{"transferId":"' || t.transfer_id || '","reference":' || to_json(t.reference)::text
        || ',"status":"' || t.status || '","fromAccountId":' || t.from_account_id
        || ',"toAccountId":' || t.to_account_id
        || ',"amount":"' || tekil.amount_text(t.amount_minor, digits) || '","currency":"' || t.currency || '"'
        || coalesce(',"description":' || to_json(t.description)::text, '')
        || coalesce(',"metadata":' || t.metadata, '')
        || case t.status when 'Failed' then ',"declineCode":"insufficient_funds","retry":"new-key"' else '' end
        || ',"createdAt":"' || tekil.utc_text(t.created_at) || '"}';
end
$$;
grant execute on function tekil.transfer_json to tekil_engine;
