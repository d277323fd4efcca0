-- The trace ids under which banks show payouts. Each file's are kept, because a provider may add one to a known row.
create table tekil.payout_trace (
    file_id bigint not null references tekil.settlement_file_all on delete cascade,
    -- One of the payout's names.
    reference text not null,
    trace text not null,
    primary key (file_id, reference, trace)
);
create index payout_trace_reference on tekil.payout_trace (reference);
grant select, insert on tekil.payout_trace to tekil_engine;
