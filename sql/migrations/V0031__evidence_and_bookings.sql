-- Provider evidence that outlives a later "not found", approvals for Unknown refunds, and postings for cases.

-- The provider acknowledged a payment or refund without a final outcome that Tekil could post.
create table tekil.provider_report (
    operation_id uuid not null,
    code         text not null check (code in ('pending', 'amount_mismatch', 'posting_failed')),
    reference    text,
    at           timestamptz not null default clock_timestamp(),
    primary key (operation_id, code)
);
grant select, insert on tekil.provider_report to tekil_engine;

insert into tekil.provider_report (operation_id, code, reference, at)
select distinct on (u.id, e.code) u.id, e.code, k.facts ->> 'providerReference', k.at
  from (select r.operation_id as id, r.merchant_id, r.idempotency_key from tekil.idempotency_record r
         where r.kind = 'payment' and r.status in ('Processing', 'Unknown')
        union all
        select f.refund_id, p.merchant_id, p.idempotency_key from tekil.refund f join tekil.payment p using (operation_id)
         where f.status in ('Processing', 'Unknown')) u
  join tekil.key_event k on k.merchant_id = u.merchant_id and k.idempotency_key = u.idempotency_key
                        and coalesce(k.facts ->> 'refundId', k.operation_id::text) = u.id::text
 cross join lateral (select coalesce(k.facts ->> 'code', k.facts ->> 'outcome') as code) e
 where e.code in ('pending', 'amount_mismatch', 'posting_failed')
 order by u.id, e.code, k.at;

alter table tekil.action_kind drop constraint action_kind_object_check;
alter table tekil.action_kind add constraint action_kind_object
    check (object in ('payment', 'refund', 'limit', 'operator', 'file', 'case'));
insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning) values
    ('resolve_refunded', 'refund', true, true, true, 'mark an Unknown refund as refunded'),
    ('resolve_not_refunded', 'refund', true, true, true, 'mark an Unknown refund as not refunded, and release its reservation'),
    ('book_difference', 'case', true, false, true, 'post the entries that make the ledger match the provider');
insert into tekil.action_code values
    ('contrary_evidence', 'refused', 'A settlement file that is not applied yet lists it. Apply or reject that file first.');

-- Each new kind starts with the rights and the current limits of its closest relative.
with relative (kind, model) as (values
    ('resolve_refunded', 'resolve_charged'), ('resolve_not_refunded', 'resolve_not_charged'), ('book_difference', 'write_off')),
rights as (
    insert into tekil.action_right (kind, role, may_request, may_decide)
    select n.kind, r.role, r.may_request, r.may_decide from relative n join tekil.action_right r on r.kind = n.model),
reasons as (
    insert into tekil.action_reason (kind, code, meaning)
    select n.kind, r.code, r.meaning from relative n join tekil.action_reason r on r.kind = n.model
     where r.code in ('provider_answer', 'investigated', 'other'))
insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
select concat_ws('.', l.measure, n.kind, l.role, l.currency), l.measure, n.kind, l.role, l.currency, l.value
  from relative n join tekil.action_limit l on l.kind = n.model;

insert into tekil.case_kind (kind, severity, meaning, due_days, ends_by) values
    ('report_contradicted', 'critical', 'the provider reported an operation as pending, and later could not find it', 1, '{close_case}'),
    ('chargeback_reversed', 'warning', 'a chargeback that was posted has been reversed', 3, '{close_case}');
update tekil.case_kind k set ends_by = array_remove(k.ends_by, 'close_case') || '{book_difference,close_case}'
 where k.kind in ('amount_mismatch', 'late_capture', 'late_decline', 'duplicate_charge', 'unexpected_charge', 'unexpected_refund',
                  'refund_mismatch', 'refund_contradicted', 'missing_refund', 'chargeback', 'chargeback_reversed', 'fee_variance',
                  'corrected_line');

-- NOT VALID: existing rows satisfy the narrower constraints that these replace.
alter table tekil.ledger_transaction drop constraint ledger_transaction_kind;
alter table tekil.ledger_transaction add constraint ledger_transaction_kind check (kind in (
    'charge', 'funding', 'reversal', 'resolution', 'transfer', 'write_off', 'adjustment', 'chargeback', 'refund_failure')) not valid;
alter table tekil.ledger_transaction drop constraint ledger_transaction_operation;
alter table tekil.ledger_transaction add constraint ledger_transaction_operation check (kind in ('adjustment', 'chargeback')
    or (kind in ('charge', 'reversal', 'resolution', 'refund_failure')) = (operation_id is not null)) not valid;
drop function if exists tekil.post_transfer(uuid, text, bigint, bigint, bigint, text);

alter table tekil.refund add column case_id bigint references tekil.reconciliation_case,
                         add column reversed_at timestamptz check (reversed_at is null or status = 'Completed');
comment on column tekil.refund.case_id is 'Set if the provider made the refund and Tekil only booked it.';
comment on column tekil.refund.reversed_at is 'When its failure after success was booked. It no longer counts as refunded.';

-- One posting for one movement at a provider. The movement's key is the same whether an event or a file reports it.
create table tekil.case_booking (
    provider_id    bigint not null references tekil.provider,
    movement       text not null,
    sequence       int not null check (sequence > 0),
    case_id        bigint not null references tekil.reconciliation_case,
    request_id     uuid not null references tekil.action_request,
    transaction_id uuid not null unique references tekil.ledger_transaction,
    kind           text not null,
    operation_id   uuid references tekil.payment,
    refund_id      uuid references tekil.refund,
    line_id        bigint,
    reference      text,
    amount_minor   bigint not null check (amount_minor <> 0),
    currency       text not null references tekil.currency,
    primary key (provider_id, movement, sequence)
);
comment on column tekil.case_booking.amount_minor is 'Positive where the provider held more than the ledger showed.';
create unique index case_booking_refund on tekil.case_booking (refund_id, kind) where kind in ('reversal', 'refund_failure');
create index case_booking_case on tekil.case_booking (case_id);
create index case_booking_operation on tekil.case_booking (operation_id);
create index case_booking_reference on tekil.case_booking (reference);
create index reconciliation_case_fact_refund on tekil.reconciliation_case_fact (truth) where kind = 'unexpected_refund';
create trigger append_only before update or delete or truncate on tekil.case_booking
    for each statement execute function tekil.refuse_change();
grant select on tekil.case_booking to tekil_engine;

-- kind is the ledger transaction's; the amount is signed as in tekil.case_booking.
create type tekil.movement as (movement text, kind text, amount_minor bigint, currency text, refund_id uuid, reference text,
    line_id bigint);

-- Of several refund lines with one reference, earlier releases kept only the first in the case. The others are applied again.
update tekil.settlement_consequence x set state = 'pending', outcome = null, ended_at = null, next_at = clock_timestamp()
  from tekil.reconciliation_case c join tekil.settlement_line l on l.payment_id = c.operation_id
 where c.kind = 'unexpected_refund' and c.state = 'open' and x.file_id = l.file_id and x.line_id = l.line_id and x.outcome = c.kind
   and not exists (select from tekil.reconciliation_case_fact f
                    where f.kind = c.kind and f.subject = c.subject
                      and f.facts @> jsonb_build_object('fileId', l.file_id, 'physicalLine', l.physical_line));
