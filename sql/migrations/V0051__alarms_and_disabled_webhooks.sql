-- Alarms for refused payments, wrong clocks and disabled webhooks. docs/alarms.md describes them.

insert into tekil.alarm_kind values
    ('provider_refusing', 'payments or refunds through a provider are being refused'),
    ('clock', 'an engine''s clock differs from the database''s'),
    ('webhook_disabled', 'a merchant''s endpoint returned 410 and is no longer called');

-- Each provider's latest run of refused requests.
create table tekil.provider_refusal (
    provider_id bigint primary key references tekil.provider on delete cascade,
    cause       text not null,
    requests    bigint not null,
    first_at    timestamptz not null,
    last_at     timestamptz not null
) with (fillfactor = 50);
comment on column tekil.provider_refusal.cause is
    'Of the latest refusal: disabled, credentials, unreachable, unauthorized, forbidden, rejected, rate_limited or busy.';

alter table tekil.engine_instance add column clock_offset_seconds bigint not null default 0, add column clock_wrong_since timestamptz;
comment on column tekil.engine_instance.clock_offset_seconds is 'The engine''s clock minus the database''s.';

alter table tekil.webhook_endpoint add column disabled_at timestamptz, add column revision int not null default 1;
comment on column tekil.webhook_endpoint.disabled_at is 'When it returned 410. Its events are kept until it is enabled.';
comment on column tekil.webhook_endpoint.revision is 'Rises when it is set or enabled, so that a 410 to an earlier request is ignored.';
grant update (disabled_at) on tekil.webhook_endpoint to tekil_engine;
