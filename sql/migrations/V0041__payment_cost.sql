-- An ordinary payment writes fewer and narrower rows. Existing rows keep their stored events and bodies, and no
-- table is rewritten.

-- tekil.key_history derives an event wherever one of these ids is set. They come from key_event's own sequence.
alter table tekil.idempotency_record add column claim_event bigint, add column claimed_by uuid;
alter table tekil.payment add column claim_event bigint, add column accept_event bigint, add column accepted_at timestamptz,
    add column accepted_by uuid, add column claimed_by uuid;
alter table tekil.provider_attempt add column start_event bigint, add column end_event bigint;
comment on column tekil.payment.accepted_at is 'Null, like accepted_by, if accept opened the first attempt, which holds both.';
comment on column tekil.payment.claimed_by is 'Null if the engine that claimed the key also accepted the payment.';
comment on table tekil.key_event is 'The stored events of a key. tekil.key_history adds the ordinary ones, which are derived.';
grant usage on sequence tekil.key_event_event_id_seq to tekil_engine;

alter table tekil.outbox_message alter column body drop not null;
alter table tekil.provider_attempt alter column request_body drop not null;
comment on column tekil.outbox_message.body is 'Null if tekil.payment_text has it.';
comment on column tekil.provider_attempt.request_body is 'Null if tekil.payment_text has it. Empty if it is unknown or was purged.';
comment on column tekil.idempotency_record.response_body is 'Null with a response_status if tekil.payment_text has it.';

-- PostgreSQL parses and plans every CHECK of a table again for each statement, which a lone payment pays in full.
-- A function's expression is planned once. The rules stay the same, so existing rows are not checked again. The limits on
-- balances and refunds stay plain constraints. These functions use only pg_catalog and set no search_path, which would cost
-- more for each row than the rules do.
create function tekil.check_account(kind text, purpose text, owner_name text, normal_side text, may_overdraw boolean, status text,
    has_money boolean, collection_of bigint, provider_id bigint, posting_mode text, shards smallint) returns boolean
    language plpgsql immutable parallel safe
as $$
declare
    broken constant pg_catalog.text := case
        when kind not in ('customer', 'merchant', 'system') then 'kind'
        when purpose not in ('general', 'collection', 'funding', 'clearing', 'suspense', 'loss', 'fees', 'bank') then 'purpose'
        when (kind = 'system') = (purpose in ('general', 'collection')) then 'system_purpose'
        when (purpose = 'collection') <> (collection_of is not null) then 'collection_of'
        when (purpose = 'clearing') <> (provider_id is not null) then 'provider_id'
        when length(owner_name) not between 1 and 200 then 'owner_name'
        when normal_side <> case when purpose in ('funding', 'clearing', 'loss', 'fees', 'bank') then 'debit' else 'credit' end
             then 'normal_side'
        when status not in ('open', 'closed') then 'status'
        when posting_mode not in ('plain', 'sharded', 'append_only') then 'posting_mode'
        when posting_mode <> 'plain' and (may_overdraw or normal_side <> 'credit') then 'mode_of_account'
        when (posting_mode = 'sharded') <> (shards is not null) or shards not between 2 and 64 then 'shards'
        when posting_mode = 'sharded' and has_money then 'money_in_shards'
    end;
begin
    if broken is not null then
        raise check_violation using message = 'new row for relation "account" violates the rule ' || broken;
    end if;
    return true;
end
$$;
revoke all on function tekil.check_account from public;
grant execute on function tekil.check_account to tekil_engine;
alter table tekil.account
    drop constraint account_check2, drop constraint account_check3, drop constraint account_in_shards,
    drop constraint account_kind_check, drop constraint account_mode_of, drop constraint account_normal_side_check,
    drop constraint account_of_system, drop constraint account_owner_name_check, drop constraint account_posting_mode_check,
    drop constraint account_purpose, drop constraint account_shards, drop constraint account_shards_check,
    drop constraint account_side, drop constraint account_status_check,
    add constraint account_rules check (tekil.check_account(kind, purpose, owner_name, normal_side, may_overdraw, status,
        available_minor <> 0 or reserved_minor <> 0, collection_of, provider_id, posting_mode, shards)) not valid;

create function tekil.check_payment(status text, source text, account_id bigint, collection_account_id bigint,
    amount_minor bigint, captured_minor bigint, refund_held_minor bigint, refunded_minor bigint, charged_back_minor bigint,
    decline_code text, failure_code text, unknown_reason text, completed_at timestamptz) returns boolean
    language plpgsql immutable parallel safe
as $$
declare
    broken constant pg_catalog.text := case
        when status not in ('Processing', 'Completed', 'Failed', 'Unknown') then 'status'
        when source not in ('account', 'token', 'top_up') then 'source'
        when account_id = collection_account_id then 'two_accounts'
        when amount_minor <= 0 then 'amount_minor'
        when captured_minor not between 1 and amount_minor then 'captured_minor'
        when least(refund_held_minor, refunded_minor, charged_back_minor) < 0 then 'negative_refund'
        when (status in ('Completed', 'Failed')) <> (completed_at is not null) then 'completed_at'
        when (status = 'Failed') <> (decline_code is not null or failure_code is not null) then 'failure_code'
        when status = 'Unknown' and unknown_reason is null then 'unknown_reason'
    end;
begin
    if broken is not null then
        raise check_violation using message = 'new row for relation "payment" violates the rule ' || broken;
    end if;
    return true;
end
$$;
revoke all on function tekil.check_payment from public;
grant execute on function tekil.check_payment to tekil_engine;
alter table tekil.payment
    drop constraint payment_amount_minor_check, drop constraint payment_charged_back_minor_check, drop constraint payment_check,
    drop constraint payment_check1, drop constraint payment_check2, drop constraint payment_check3,
    drop constraint payment_check4, drop constraint payment_check5, drop constraint payment_refund_held_minor_check,
    drop constraint payment_refunded_minor_check, drop constraint payment_source, drop constraint payment_state,
    add constraint payment_rules check (tekil.check_payment(status, source, account_id, collection_account_id, amount_minor,
        captured_minor, refund_held_minor, refunded_minor, charged_back_minor, decline_code, failure_code, unknown_reason,
        completed_at)) not valid;

create function tekil.check_record(idempotency_key text, kind text, request_hash bytea, status text, provider_id bigint,
    customer_id text, payment_type text, invoice_id text, amount_minor bigint, description text, buyer text, lease_epoch bigint,
    response_status smallint, response_body text, completed_at timestamptz, shrunk_at timestamptz) returns boolean
    language plpgsql immutable parallel safe
as $$
declare
    broken constant pg_catalog.text := case
        when length(idempotency_key) not between 1 and 255 then 'idempotency_key'
        when kind not in ('payment', 'refund', 'account') then 'kind'
        when kind <> 'account' and num_nulls(provider_id, payment_type, invoice_id, amount_minor) > 0 then 'request'
        when length(request_hash) <> 32 then 'request_hash'
        when length(invoice_id) not between 1 and 64 then 'invoice_id'
        when amount_minor <= 0 then 'amount_minor'
        when lease_epoch <= 0 then 'lease_epoch'
        when status not in ('Processing', 'Completed', 'Failed', 'Unknown') then 'status'
        when (status in ('Completed', 'Failed')) <> (completed_at is not null) then 'completed_at'
        when buyer is not null and completed_at is not null then 'buyer'
        when (completed_at is not null and shrunk_at is null) <> (response_status is not null) then 'response_status'
        when response_body is not null and response_status is null then 'response_body'
        when response_body is null and response_status is not null and kind <> 'payment' then 'response_body'
        when shrunk_at is not null and (completed_at is null or description is not null or customer_id is not null) then 'tombstone'
    end;
begin
    if broken is not null then
        raise check_violation using message = 'new row for relation "idempotency_record" violates the rule ' || broken;
    end if;
    return true;
end
$$;
revoke all on function tekil.check_record from public;
grant execute on function tekil.check_record to tekil_engine;
alter table tekil.idempotency_record
    drop constraint idempotency_record_amount_minor_check, drop constraint idempotency_record_answer,
    drop constraint idempotency_record_buyer, drop constraint idempotency_record_check1,
    drop constraint idempotency_record_check2, drop constraint idempotency_record_idempotency_key_check,
    drop constraint idempotency_record_invoice_id_check, drop constraint idempotency_record_kind,
    drop constraint idempotency_record_lease_epoch_check, drop constraint idempotency_record_request_hash_check,
    drop constraint idempotency_record_shrunk, drop constraint idempotency_record_state,
    add constraint idempotency_record_rules check (tekil.check_record(idempotency_key, kind, request_hash, status, provider_id,
        customer_id, payment_type, invoice_id, amount_minor, description, buyer, lease_epoch, response_status, response_body,
        completed_at, shrunk_at)) not valid;

-- One statement checks a batch of entries. Only a batch that looks wrong runs the queries that name the fault.
drop trigger accounts on tekil.ledger_entry;
drop function tekil.check_entry_accounts();
alter table tekil.ledger_entry drop constraint ledger_entry_transaction_id_fkey;
create or replace function tekil.check_entries() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    bad text;
begin
    perform from fresh n group by n.transaction_id
     having sum(n.amount_minor) <> 0 or min(n.currency collate "C") <> max(n.currency collate "C")
         or bool_or((select a.currency from tekil.account a where a.account_id = n.account_id) is distinct from n.currency)
         or (select true from tekil.ledger_transaction t where t.transaction_id = n.transaction_id) is null
         or count(*) <> (select count(*) from tekil.ledger_entry e where e.transaction_id = n.transaction_id);
    if not found then
        return null;
    end if;
    select n.transaction_id into bad from fresh n
     where (select true from tekil.ledger_transaction t where t.transaction_id = n.transaction_id) is null limit 1;
    if found then
        raise exception 'there is no ledger transaction %', bad using errcode = '23503';
    end if;
    select n.account_id into bad from fresh n
     where (select a.currency from tekil.account a where a.account_id = n.account_id) is distinct from n.currency limit 1;
    if found then
        raise exception 'there is no account % in the currency of this entry', bad using errcode = '23503';
    end if;
    select n.transaction_id into bad from fresh n
     group by n.transaction_id, n.currency having sum(n.amount_minor) <> 0 limit 1;
    if found then
        raise exception 'ledger transaction % does not balance', bad using errcode = 'P0001';
    end if;
    select n.transaction_id into bad
      from (select transaction_id, count(*) as lines from fresh group by transaction_id) n
     where n.lines <> (select count(*) from tekil.ledger_entry e where e.transaction_id = n.transaction_id) limit 1;
    if found then
        raise exception 'ledger transaction % already has its entries', bad using errcode = 'P0001';
    end if;
    return null;
end
$$;

-- Building the index summarised the range that was still being filled, so each insert there rewrote a 7 kB bloom filter.
-- VACUUM summarises a range only once it is full.
do $$
begin
    perform brin_desummarize_range('tekil.payment_state_change_reference',
        greatest(pg_relation_size('tekil.payment_state_change') / current_setting('block_size')::int - 1, 0));
end
$$;

-- An index on the status would keep a reservation's last update from being HOT. So only reservations that may last are
-- indexed: those of refunds and of Unknown payments. tekil.active_reservation finds the others through their open records.
alter table tekil.balance_reservation add column is_indexed boolean not null default false;
alter table tekil.balance_reservation alter column is_indexed set default true;
update tekil.balance_reservation set is_indexed = true where status = 'Active';
drop index tekil.balance_reservation_active;
create index balance_reservation_active on tekil.balance_reservation (account_id) where is_indexed;

-- A claim enters one partial index instead of two.
drop index tekil.idempotency_record_lease, tekil.idempotency_record_open;
create index idempotency_record_lease on tekil.idempotency_record (status, provider_id, locked_until)
    where status in ('Processing', 'Unknown');
create index idempotency_record_open on tekil.idempotency_record (created_at, operation_id) where status = 'Unknown';

-- A batch finishes all rows of a page at once, so their updates are HOT only if the page has room for a second version
-- of each. An attempt's second version also holds the provider's response.
alter table tekil.payment set (fillfactor = 50);
alter table tekil.balance_reservation set (fillfactor = 48);
alter table tekil.provider_attempt set (fillfactor = 30);
-- A record's updates change indexed columns, so they are never HOT. VACUUM hands the space to new rows.
alter table tekil.idempotency_record set (fillfactor = 100);

drop function if exists tekil.accept_payments(uuid[], bigint[], uuid);
drop function if exists tekil.finish_payments(uuid[], bigint[], int[], text[], text[], text[], int[], text[], uuid, boolean[]);
drop type if exists tekil.accept_row, tekil.finish_row cascade;
