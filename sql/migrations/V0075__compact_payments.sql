-- A compact payment stores no reservation, state change or first attempt: views derive them from its row.
-- The views take the names of the two tables. Existing rows stay where they are.
alter table tekil.provider_attempt rename to stored_attempt;
alter index tekil.provider_attempt_pkey rename to stored_attempt_pkey;
alter table tekil.balance_reservation rename to stored_reservation;
alter index tekil.balance_reservation_pkey rename to stored_reservation_pkey;

alter table tekil.payment
    add column is_compact boolean not null default false,
    add column http_status smallint,
    add column provider_version int,
    add column send_before timestamptz,
    add column start_event bigint,
    add column end_event bigint,
    drop constraint payment_rules;
drop function tekil.check_payment;
create function tekil.check_payment(status text, source text, account_id bigint, collection_account_id bigint,
    amount_minor bigint, captured_minor bigint, refund_held_minor bigint, refunded_minor bigint, charged_back_minor bigint,
    decline_code text, failure_code text, unknown_reason text, completed_at timestamptz, stage text, is_compact boolean) returns boolean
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
        when is_compact and (status not in ('Processing', 'Completed') or stage is not null) then 'is_compact'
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
    add constraint payment_rules check (tekil.check_payment(status, source, account_id, collection_account_id, amount_minor,
        captured_minor, refund_held_minor, refunded_minor, charged_back_minor, decline_code, failure_code, unknown_reason,
        completed_at, stage, is_compact)) not valid;

-- Finds compact payments by their reference. An index on the payment itself would make its last update write every index.
create table tekil.compact_reference (
    operation_id uuid not null,
    provider_reference text not null
) with (autovacuum_vacuum_insert_scale_factor = 0, autovacuum_vacuum_insert_threshold = 1000000);
create index compact_reference_bloom on tekil.compact_reference
    using brin (provider_reference text_bloom_ops (n_distinct_per_range = 5000, false_positive_rate = 0.005))
    with (pages_per_range = 40, autosummarize = on);
-- Creating the index has summarized its first range, and each insert into that would rewrite the summary.
select brin_desummarize_range('tekil.compact_reference_bloom', 0);
create trigger append_only before update or delete or truncate on tekil.compact_reference
    for each statement execute function tekil.refuse_change();
grant select, insert on tekil.compact_reference to tekil_engine;

-- The type changes. Its routines go with it, and those that are still needed are made again.
drop function if exists tekil.lock_claims;
drop type if exists tekil.accept_row cascade;
