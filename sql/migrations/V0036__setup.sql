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
    add column password_reset_at timestamptz,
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

-- The messages that console functions return, in standard terms. Programs rely on the codes, which stay.
update tekil.action_code c set message = m.message
  from (values
    ('one_more_decider', 'Approved. This amount needs one more approver.'),
    ('id_missing', 'The action has no client action ID.'),
    ('other_content', 'This client action ID was used for a different action.'),
    ('not_an_operator', 'This login is not an operator.'),
    ('not_allowed', 'This role is not allowed to do that.'),
    ('no_such_kind', 'There is no such action.'),
    ('kind_not_available', 'This action is not available.'),
    ('no_such_object', 'The record was not found.'),
    ('object_state', 'The record''s status does not allow this action.'),
    ('no_change', 'Nothing would change.'),
    ('change_invalid', 'The change is invalid.'),
    ('amount_invalid', 'The amount is invalid for this action.'),
    ('exceeds', 'The amount exceeds the remaining amount.'),
    ('insufficient', 'The account to debit has insufficient funds.'),
    ('send_under_way', 'A call to the provider may still be in flight. Wait until its send deadline has passed.'),
    ('reason_invalid', 'The reason code is invalid for this action.'),
    ('evidence_missing', 'This action needs evidence.'),
    ('evidence_invalid', 'The evidence is malformed.'),
    ('stale', 'The record has changed since the preview. Preview it again.'),
    ('open_request', 'A request of this kind is already open for this record.'),
    ('self_approval', 'You cannot decide on your own request.'),
    ('concerns_you', 'You cannot decide on a change to your own login.'),
    ('not_pending', 'The request is no longer pending.'),
    ('request_changed', 'The request has changed. Review it again.'),
    ('effect_not_seen', 'The effect hash differs from the request''s.'),
    ('requester_disabled', 'The requester is disabled or may no longer request this action.'),
    ('decider_disabled', 'An approver is disabled or may no longer approve this action.'),
    ('not_yours', 'Another operator submitted this request.'),
    ('taken_by_other', 'This is assigned to another operator.'),
    ('not_taken', 'This is not assigned to you.'),
    ('no_such_person', 'No such operator can be assigned.'),
    ('cannot_be_asked', 'This provider has no status inquiry.'),
    ('too_often', 'A status inquiry was requested a moment ago. Try again shortly.'),
    ('shelved_too_long', 'An alarm can be snoozed for one minute to eight hours.'),
    ('not_posted', 'The ledger refused the posting.'),
    ('file_too_large', 'An uploaded file may have at most 128 MiB.'),
    ('upload_invalid', 'The upload is malformed.'),
    ('pieces_missing', 'Chunks of the file are missing.'),
    ('content_differs', 'The upload does not match its checksum. Upload it again.'),
    ('too_much_open', 'You have too many open uploads or jobs. Finish or cancel one first.'),
    ('name_taken', 'A built-in profile has this name.'),
    ('brought_it', 'The operator who uploaded the file or wrote its profile cannot approve it.')) m (code, message)
 where c.code = m.code;
