-- Metadata, and the indexes behind the merchants' lists. No table is rewritten.

alter table tekil.payment add column metadata text;
alter table tekil.refund add column metadata text;
comment on column tekil.payment.metadata is 'The merchant''s names and values, as canonical JSON.';
drop type if exists tekil.accept_row cascade;
drop function if exists tekil.payment_json, tekil.payment_body, tekil.without_reason cascade;

create table tekil.metadata_pair (
    value       text collate "C" not null,
    name        text collate "C" not null,
    merchant_id bigint not null,
    kind        text collate "C" not null,
    created_at  timestamptz not null,
    id          uuid not null,
    primary key (value, name, merchant_id, kind, created_at, id)
);
comment on table tekil.metadata_pair is 'The search index of the metadata columns, which tekil.index_metadata keeps.';
grant select on tekil.metadata_pair to tekil_engine;

create function tekil.index_metadata() returns trigger language plpgsql as 'begin return null; end'; -- see sql/routines/metadata
revoke all on function tekil.index_metadata from public;
create trigger metadata_added after insert on tekil.payment for each row when (new.metadata is not null)
    execute function tekil.index_metadata('payment');
create trigger metadata_added after insert on tekil.refund for each row when (new.metadata is not null)
    execute function tekil.index_metadata('refund');
create trigger metadata_added after insert on tekil.merchant_transfer for each row when (new.metadata is not null)
    execute function tekil.index_metadata('transfer');
create trigger metadata_added after insert on tekil.withdrawal for each row when (new.metadata is not null)
    execute function tekil.index_metadata('withdrawal');
create trigger metadata_changed after update of metadata, created_at on tekil.payment for each row
    when (coalesce(old.metadata, new.metadata) is not null) execute function tekil.index_metadata('payment');
create trigger metadata_changed after update of metadata, created_at on tekil.refund for each row
    when (coalesce(old.metadata, new.metadata) is not null) execute function tekil.index_metadata('refund');
create trigger metadata_changed after update of metadata, created_at on tekil.merchant_transfer for each row
    when (coalesce(old.metadata, new.metadata) is not null) execute function tekil.index_metadata('transfer');
create trigger metadata_changed after update of metadata, created_at on tekil.withdrawal for each row
    when (coalesce(old.metadata, new.metadata) is not null) execute function tekil.index_metadata('withdrawal');

-- Only tekil.list_sources states isfinite(created_at), which is always true, so no cached plan for a look-up by key can pick these
-- indexes. No other index has their order, so a list never reads all merchants' payments by time.
-- A Completed charge enters only the first one. None of them names payment.status, which would end the HOT update of every finish.
create index payment_merchant on tekil.payment (merchant_id, created_at nulls first) where isfinite(created_at);
create index payment_merchant_failed on tekil.payment (merchant_id, created_at nulls first)
    where (decline_code is not null or failure_code is not null) and stage is null;
create index payment_merchant_stage on tekil.payment (merchant_id, stage, created_at nulls first) where stage <> 'Completed';
create index idempotency_record_unknown on tekil.idempotency_record (merchant_id, created_at nulls first)
    where status = 'Unknown' and kind = 'payment' and isfinite(created_at);
create index refund_merchant on tekil.refund (merchant_id, created_at) where charge_reference is null and isfinite(created_at);
create index refund_merchant_status on tekil.refund (merchant_id, status, created_at)
    where status <> 'Completed' and charge_reference is null and isfinite(created_at);
create index dispute_merchant_status on tekil.dispute (merchant_id, status, opened_at);
create index merchant_transfer_source on tekil.merchant_transfer (from_account_id, created_at);
create index merchant_transfer_target on tekil.merchant_transfer (to_account_id, created_at);
create index merchant_transfer_failed on tekil.merchant_transfer (merchant_id, created_at) where status = 'Failed';
create index withdrawal_merchant_status on tekil.withdrawal (merchant_id, status, created_at)
    where status <> 'Completed' or returned_at is not null;
