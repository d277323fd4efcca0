-- Setup from the console: key rotation, disabled providers, existing logins as operators, and approval of setup changes.

alter table tekil.merchant add column api_key_set_at timestamptz default clock_timestamp();
update tekil.merchant set api_key_set_at = created_at;
comment on column tekil.merchant.api_key_set_at is 'Null if the key is revoked. The hash is then random.';

create table tekil.merchant_old_key (
    api_key_hash bytea primary key check (length(api_key_hash) = 32),
    merchant_id  bigint not null references tekil.merchant,
    expires_at   timestamptz not null
);
create index merchant_old_key_merchant on tekil.merchant_old_key (merchant_id);
grant select on tekil.merchant_old_key to tekil_engine;

alter table tekil.provider
    add column disabled boolean not null default false,
    add column simulated boolean not null default false,
    add column switched_until timestamptz;
comment on column tekil.provider.disabled is 'It gets no new payments. Refunds and status inquiries continue.';
comment on column tekil.provider.simulated is 'The console of a local workspace runs a simulated bank for it, and sets its URL.';
comment on column tekil.provider.switched_until is
    'An attempt that began earlier may have gone to another provider account. It is never re-sent, and "not found" proves nothing.';

alter table tekil.provider_secret
    add column old_secret bytea,
    add column old_expires_at timestamptz,
    add constraint provider_old_secret check ((old_secret is null) = (old_expires_at is null));
drop function if exists tekil.set_events_secret(text, bytea, text);

alter table tekil.operator
    add column external boolean not null default false,
    drop constraint operator_login_check,
    add constraint operator_login check (login ~ '^[A-Za-z][A-Za-z0-9_.@-]{0,62}$');
comment on column tekil.operator.external is
    'The login existed before. Tekil manages its group, but not its password or its LOGIN attribute.';

-- The key hash, password verifier or signing secret of an open request. No view shows it.
create table tekil.request_secret (
    request_id uuid primary key references tekil.action_request,
    secret     bytea not null
);

alter table tekil.action_kind drop constraint action_kind_object;
alter table tekil.action_kind add constraint action_kind_object
    check (object in ('payment', 'refund', 'limit', 'operator', 'file', 'case', 'merchant', 'provider', 'webhook', 'account'));

with kinds as (
    insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning) values
        ('change_merchant', 'merchant', false, false, true, 'add or change a merchant, its API key or its accounts'),
        ('change_provider', 'provider', false, false, true, 'add or change a provider or its event secret'),
        ('change_webhook', 'webhook', false, false, true, 'add, change or remove a merchant''s webhook'),
        ('change_account', 'account', false, false, true, 'open, rename or close an account'),
        ('fund_account', 'account', true, false, true, 'add funds to an account')
    returning kind),
rights as (
    insert into tekil.action_right (kind, role, may_request, may_decide)
    select k.kind, r.role, true, r.role = 'finance' from kinds k cross join (values ('admin'), ('finance')) r (role)),
reasons as (
    insert into tekil.action_reason (kind, code, meaning) select k.kind, 'other', 'something else; the text says what' from kinds k)
-- Each new kind starts with the current limits of a related one.
insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
select concat_ws('.', l.measure, k.kind, l.role, l.currency), l.measure, k.kind, l.role, l.currency, l.value
  from kinds k join tekil.action_limit l on l.kind = case k.kind when 'fund_account' then 'write_off' else 'change_operator' end;

insert into tekil.action_reason (kind, code, meaning)
select k.kind, 'setup', 'a change of the setup' from tekil.action_kind k
 where k.object in ('limit', 'operator', 'merchant', 'provider', 'webhook', 'account');
