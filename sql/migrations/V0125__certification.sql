-- The operation ids and provider references of `provider certify`, whose events and settlement lines open no case.
create table tekil.certification_reference (
    provider_id bigint not null references tekil.provider,
    reference text not null,
    created_at timestamptz not null default clock_timestamp(),
    primary key (provider_id, reference)
);
grant select on tekil.certification_reference to tekil_engine;
