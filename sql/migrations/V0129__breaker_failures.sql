-- A provider with few calls needs a shorter way to an open circuit breaker than the share of its failures.
alter table tekil.provider add column breaker_failures int not null default 3;
alter table tekil.provider add constraint provider_breaker_failures_check check (breaker_failures >= 1) not valid;
comment on column tekil.provider.breaker_failures is
    'With fewer than breaker_min_calls calls, so many different operations that fail in a row open it.';
comment on column tekil.provider.breaker_percent is
    'Of at least breaker_min_calls calls within breaker_window, this share of failures opens it.';
