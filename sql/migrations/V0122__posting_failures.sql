-- The file or payout whose posting last failed at each provider.
create table tekil.posting_failure (
    provider_id bigint primary key references tekil.provider,
    file_id bigint not null,
    payout_id uuid,
    error text not null,
    tries int not null default 1,
    since timestamptz not null default clock_timestamp(),
    retry_at timestamptz not null
);

insert into tekil.alarm_kind values ('posting_failing', 'a provider''s report or payout cannot be posted to the ledger');
