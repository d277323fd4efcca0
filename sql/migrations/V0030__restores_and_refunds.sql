-- Restore detection, permanent refund keys, and the reason why a circuit breaker is open.

create table tekil.server_state (
    only_row    boolean primary key default true check (only_row),
    identity    jsonb,
    restored_at timestamptz
);
comment on column tekil.server_state.identity is 'The last seen tekil.server_identity(); null until an engine has run.';
insert into tekil.server_state default values;

-- One-off events that raise an alarm until an operator acknowledges it.
create table tekil.alarm_event (
    kind    text not null references tekil.alarm_kind,
    subject text not null,
    at      timestamptz not null default clock_timestamp()
);
create trigger append_only before update or delete or truncate on tekil.alarm_event
    for each statement execute function tekil.refuse_change();
grant select on tekil.server_state, tekil.alarm_event to tekil_engine;

insert into tekil.alarm_kind values
    ('restore', 'the database was restored or promoted'),
    ('override', 'an Unknown payment or refund was resolved in SQL, without approval'),
    ('refund', 'refunds are Unknown');
insert into tekil.case_kind (kind, severity, meaning, due_days, ends_by) values
    ('claim_in_doubt', 'critical', 'a request may have been charged before a restore, and cannot be accepted now', 1, '{close_case}');

alter table tekil.provider_state add column cause text not null default 'unreachable'
    check (cause in ('unreachable', 'unauthorized', 'rate_limited'));

-- Earlier releases accepted a refund key again once its tombstone was deleted. Those refunds stay, marked.
alter table tekil.refund add column key_reused boolean not null default false;
update tekil.refund r set key_reused = true
  from (select x.refund_id, row_number() over (partition by x.merchant_id, x.merchant_key order by x.created_at, x.refund_id) as use
          from tekil.refund x where x.merchant_key is not null) k
 where k.refund_id = r.refund_id and k.use > 1;
create unique index refund_key on tekil.refund (merchant_id, merchant_key) where not key_reused;

drop function if exists tekil.finish_refund(uuid, bigint, int, text, text, text, int, text, uuid, boolean);
drop function if exists tekil.decide_refund(tekil.refund, text, timestamptz);
