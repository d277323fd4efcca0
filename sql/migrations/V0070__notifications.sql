-- Notifications of alarms and waiting approvals, by chat webhook and e-mail.

create table tekil.notification_channel (
    channel_id        bigint generated always as identity primary key,
    name              text not null unique,
    kind              text not null check (kind in ('chat', 'email')),
    url               text not null,
    allow_private     boolean not null,
    sender            text,
    recipients        text,
    secret            bytea,
    created_at        timestamptz not null default clock_timestamp(),
    lease_epoch       bigint not null default 0,
    leased_until      timestamptz,
    retry_at          timestamptz,
    failures          int not null default 0,
    failing_since     timestamptz,
    last_error        text,
    last_sent_at      timestamptz,
    test_requested_at timestamptz,
    test_result       text check (test_result in ('passed', 'failed')),
    test_detail       text,
    constraint notification_channel_fields
        check (case kind when 'chat' then secret is not null else sender is not null and recipients is not null end)
) with (fillfactor = 50);
comment on column tekil.notification_channel.url is 'Only the scheme, host and port.';
comment on column tekil.notification_channel.secret is 'Encrypted: the path and query of a chat URL, or the SMTP login.';

create table tekil.notification (
    notification_id bigint generated always as identity primary key,
    channel_id      bigint not null references tekil.notification_channel on delete cascade,
    event           text not null check (event in ('raised', 'reminder', 'cleared', 'approval')),
    alarm_id        bigint,
    request_id      uuid,
    priority        int,
    title           text not null,
    body            text not null,
    created_at      timestamptz not null,
    sent_at         timestamptz,
    constraint notification_topic check (num_nonnulls(alarm_id, request_id) = 1)
);
comment on column tekil.notification.sent_at is 'Equal for the notifications of one summary.';
create unique index notification_of_request on tekil.notification (request_id, channel_id) where request_id is not null;
create unique index notification_of_alarm on tekil.notification (alarm_id, channel_id, event) where alarm_id is not null;
create index notification_queue on tekil.notification (channel_id, sent_at, notification_id);

insert into tekil.metric_task (task, period) values ('notifications', '1 second'), ('reminders', '30 seconds');
insert into tekil.alarm_kind values ('notification_failing', 'notifications cannot be delivered to a channel');

-- Adds 'channel' to the objects that are allowed so far.
do $$
begin
    execute 'alter table tekil.action_kind drop constraint action_kind_object, add constraint action_kind_object '
        || (select replace(pg_get_constraintdef(c.oid), '''webhook''::text', '''webhook''::text, ''channel''::text')
              from pg_constraint c where c.conrelid = 'tekil.action_kind'::regclass and c.conname = 'action_kind_object');
end
$$;
insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning)
values ('change_channel', 'channel', false, false, true, 'add or remove a notification channel');
insert into tekil.action_right (kind, role, may_request, may_decide)
select 'change_channel', r.role, r.may_request, r.may_decide from tekil.action_right r where r.kind = 'change_webhook';
insert into tekil.action_reason (kind, code, meaning, is_offered)
select 'change_channel', r.code, r.meaning, r.is_offered from tekil.action_reason r where r.kind = 'change_webhook';
insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
select concat_ws('.', l.measure, 'change_channel', l.role, l.currency), l.measure, 'change_channel', l.role, l.currency, l.value
  from tekil.action_limit l where l.kind = 'change_webhook';

-- A notification names a request by its kind's meaning, so these are now in standard terms.
update tekil.action_kind k set meaning = m.meaning
  from (values
    ('reverse_payment', 'refund all or part of a Completed payment'),
    ('resolve_charged', 'mark an Unknown payment as charged'),
    ('resolve_not_charged', 'mark an Unknown payment as not charged, and release its reservation'),
    ('change_operator', 'add or change an operator'),
    ('apply_settlement', 'apply an uploaded settlement file'),
    ('force_match', 'match a settlement line or a payout manually'),
    ('return_charge', 'mark a charge as refunded by the provider'),
    ('close_case', 'close a case'),
    ('undo_arrival', 'unmatch payouts from a deposit'),
    ('undo_match', 'undo the manual match of a charge')) m (kind, meaning)
 where k.kind = m.kind;
