-- Summaries of runs of payments, which let the console's filters skip most of the table. A background job fills them.
-- See docs/payment-filters.md.

-- The payments created in [since, until). Segments adjoin, and each is cut into at most 64 slices.
create table tekil.payment_segment (
    since timestamptz primary key,
    until timestamptz not null,
    edges timestamptz[] not null,
    invoice_lows text[] collate "C" not null default '{}',
    invoice_highs text[] collate "C" not null default '{}',
    key_lows text[] collate "C" not null default '{}',
    key_highs text[] collate "C" not null default '{}',
    check (since < until and edges[1] = since and cardinality(edges) <= 64)
);
alter table tekil.payment_segment alter edges set storage plain, alter invoice_lows set storage external,
    alter invoice_highs set storage external, alter key_lows set storage external, alter key_highs set storage external;
comment on column tekil.payment_segment.edges is 'The start of each slice.';
comment on column tekil.payment_segment.invoice_lows is
    'With invoice_highs: ranges that contain every invoice. Both are sorted, so their elements are not pairs. The same holds for keys.';

-- The values of a field that occur in a segment, in sorted runs from low to high.
create table tekil.payment_segment_term (
    since timestamptz not null,
    high bigint not null,
    low bigint not null,
    slices bigint not null,
    field text collate "C" not null,
    terms bigint[] not null,
    term_slices bigint[] not null,
    primary key (field, since, high, low)
);
alter table tekil.payment_segment_term alter terms set storage plain, alter term_slices set storage plain;
comment on column tekil.payment_segment_term.slices is 'A bit for each slice that has any of the terms. term_slices has the same for each term.';

-- The creation times of payments that changed and whose segment may not show it yet.
create table tekil.payment_segment_change (
    created_at timestamptz not null
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000);
create index payment_segment_change_created on tekil.payment_segment_change (created_at);

create function tekil.log_segment_change() returns trigger language plpgsql as $$ begin return null; end $$;

-- tekil.log_insight_change logs the changes of payments and disputes. An ordinary payment writes to neither of these tables.
create trigger segment_changed after insert on tekil.key_event
    for each row when (new.kind in ('duplicate', 'replay', 'mismatch')) execute function tekil.log_segment_change();
create trigger segment_changed after insert on tekil.case_booking
    for each row when (new.operation_id is not null) execute function tekil.log_segment_change();
