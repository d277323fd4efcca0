-- Requests that were refused without a stored outcome. docs/metrics.md describes them. Merchant 0: not authenticated.

-- Counts in every resolution of tekil.metric_resolution, kept as long as the other metrics.
create table tekil.refusal_sample (
    step_seconds int not null,
    at           timestamptz not null,
    cause        text collate "C" not null,
    merchant_id  bigint not null,
    requests     bigint not null,
    primary key (step_seconds, at, cause, merchant_id)
) with (fillfactor = 70);

-- One row for each key, cause and second, numbered per merchant, so that one merchant's flood displaces only its own rows.
create table tekil.refused_request (
    merchant_id     bigint not null,
    number          bigint not null,
    idempotency_key text collate "C" not null,
    cause           text not null,
    http_status     smallint not null,
    detail          text not null,
    times           bigint not null,
    at              timestamptz not null,
    primary key (merchant_id, number)
);
create index refused_request_key on tekil.refused_request (idempotency_key);
create index refused_request_at on tekil.refused_request (at);

-- A payment's history includes the other keys that were refused because of it.
create index key_event_first_operation on tekil.key_event ((facts ->> 'firstOperationId')) where kind = 'refused';
