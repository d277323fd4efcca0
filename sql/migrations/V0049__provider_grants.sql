-- Providers belong to merchants. tekil.may_use_provider has the rule.

create table tekil.merchant_provider (
    provider_id bigint not null references tekil.provider,
    merchant_id bigint not null references tekil.merchant,
    granted_at  timestamptz not null default clock_timestamp(),
    revoked_at  timestamptz,
    primary key (provider_id, merchant_id)
);
comment on column tekil.merchant_provider.revoked_at is
    'A revoked grant stays, so that revoking the last one does not open the provider to every merchant.';
grant select on tekil.merchant_provider to tekil_engine;

-- Each merchant keeps the providers that it has used, including those of claims that are not yet payments.
insert into tekil.merchant_provider (provider_id, merchant_id)
select u.provider_id, u.merchant_id
  from (select distinct p.provider_id, p.merchant_id from tekil.payment p
        union
        select r.provider_id, r.merchant_id from tekil.idempotency_record r where r.status = 'Processing') u
  join tekil.provider v on v.provider_id = u.provider_id and v.kind <> 'internal';
