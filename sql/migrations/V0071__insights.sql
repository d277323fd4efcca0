-- Rollups for the Insights page. A background job fills them, also for the payments that exist already (docs/insights.md).

-- Payments by the time of their creation, in buckets of each of tekil.insight_widths().
create table tekil.insight_rollup (
    width int not null, -- seconds
    bucket bigint not null, -- its first Unix second
    merchant_id bigint not null,
    provider_id bigint not null,
    currency text not null,
    payments bigint not null,
    completed bigint not null,
    failed bigint not null,
    unknown bigint not null,
    refunded bigint not null,
    disputed bigint not null,
    checkouts_ended bigint not null,
    checkouts_completed bigint not null,
    responses bigint not null,
    slow_responses bigint not null,
    response_ms bigint not null,
    volume_minor numeric not null,
    refunded_minor numeric not null,
    primary key (width, bucket, merchant_id, provider_id, currency)
) with (fillfactor = 90);

create table tekil.insight_decline (
    width int not null,
    bucket bigint not null,
    merchant_id bigint not null,
    provider_id bigint not null,
    currency text not null,
    code text not null,
    payments bigint not null,
    primary key (width, bucket, merchant_id, provider_id, currency, code)
) with (fillfactor = 90);

-- The payments that the rollups count as disputed. A payment can have several disputes, and counts once.
create table tekil.insight_disputed (operation_id uuid primary key);

-- The rollups hold the payments created in [counted_from, counted_until). Both are null until the job has begun.
create table tekil.insight_progress (
    only_row boolean primary key default true check (only_row),
    counted_from timestamptz, -- -infinity once the backfill is complete
    counted_until timestamptz,
    payments bigint not null default 0,
    horizon timestamptz, -- payments created before it have no unlogged change left to commit
    next_horizon timestamptz, -- becomes the horizon once every transaction up to next_xid has ended
    next_xid xid8
);
insert into tekil.insight_progress default values;

-- Late changes that the job has not applied: a payment as it was (-1), as it is (1), or a change of its disputes (0).
create table tekil.insight_change (
    change_id bigint generated always as identity primary key,
    sign smallint not null,
    operation_id uuid not null,
    created_at timestamptz not null,
    merchant_id bigint not null,
    provider_id bigint not null,
    currency text not null,
    status text not null,
    stage text,
    code text,
    charged_minor bigint not null,
    refunded_minor bigint not null,
    completed_at timestamptz
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000);
create index insight_change_created on tekil.insight_change (created_at);

create function tekil.log_insight_change() returns trigger language plpgsql as $$ begin return null; end $$;

-- A payment's first 20 seconds are not logged, so an ordinary charge writes nothing. tekil.roll_up_insights waits for them.
create trigger insight_added after insert on tekil.payment
    for each row when (new.created_at < clock_timestamp() - interval '20 seconds')
    execute function tekil.log_insight_change();
create trigger insight_changed after update of status, stage, captured_minor, refunded_minor, created_at on tekil.payment
    for each row when (least(old.created_at, new.created_at) < clock_timestamp() - interval '20 seconds')
    execute function tekil.log_insight_change();
create trigger insight_changed after insert or delete or update of status, is_inquiry, merchant_id on tekil.dispute
    for each row execute function tekil.log_insight_change();
