-- Refunds move to the lease and the attempt table of charges. No payment row is rewritten.

do $$
declare
    replaced regprocedure;
begin
    for replaced in
        select p.oid from pg_proc p
         where p.pronamespace = 'tekil'::regnamespace and p.proname in (
               'accept_and_queue', 'book_outcomes', 'change_refund', 'decide_endings', 'decide_refund', 'decline_refund',
               'finish_payments', 'finish_refund', 'hold_refund', 'keep_late_proofs', 'lock_endings', 'may_be_under_way',
               'open_refund_attempt', 'refund_may_be_under_way', 'refund_snapshot', 'report_late_refund', 'restore_claim',
               'restore_refunds', 'rewrite_claims', 'rewrite_refund', 'start_merchant_refund', 'status_without_answer', 'tell_cases',
               'tell_refund_cases', 'write_endings', 'write_exceptions', 'write_refund_end')
    loop
        execute 'drop function ' || replaced;
    end loop;
end
$$;
drop type if exists tekil.finish_row, tekil.attempt_row cascade;

alter table tekil.idempotency_record add column payment_id uuid;
comment on column tekil.idempotency_record.kind is 'The kind of operation, or account for the opening of a wallet.';
comment on column tekil.idempotency_record.payment_id is 'The existing payment that the operation acts on, such as the one it refunds.';

-- An open refund of an operator had no record. It gets one under tekil.internal_key.
insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, kind, hash_version, request_hash, status,
    account_id, provider_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency, description, lease_epoch,
    created_at, expires_at)
select f.merchant_id, '§' || f.refund_id, f.refund_id, 'refund', 0, sha256(''), f.status, f.account_id, f.provider_id,
       p.payment_type, p.invoice_id, p.invoice_is_number, f.amount_minor, f.currency, f.reason, 1, f.created_at,
       f.created_at + m.key_retention
  from tekil.refund f
  join tekil.payment p on p.operation_id = f.operation_id
  join tekil.merchant m on m.merchant_id = f.merchant_id
 where f.completed_at is null and not exists (select from tekil.idempotency_record r where r.operation_id = f.refund_id);
update tekil.idempotency_record r
   set payment_id = f.operation_id, status = f.status, lease_holder = f.lease_holder, lease_epoch = f.lease_epoch,
       locked_until = coalesce(f.locked_until, f.updated_at), recovery_tries = f.recovery_tries
  from tekil.refund f where r.operation_id = f.refund_id and f.completed_at is null;
alter table tekil.refund drop column lease_holder, drop column locked_until, drop column lease_epoch, drop column recovery_tries;
create index refund_open on tekil.refund (created_at) where status in ('Processing', 'Unknown');

-- tekil.verify_evidence checks instead that an attempt has an operation.
alter table tekil.provider_attempt drop constraint provider_attempt_operation_id_fkey;
insert into tekil.provider_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, request_body, send_before, state,
    http_status, answer_body, why, started_at, ended_at, provider_version)
select a.refund_id, a.attempt, f.provider_id, a.lease_epoch, a.instance_id, a.request_body, a.send_before, a.state,
       a.http_status, a.answer_body, a.why, a.started_at, a.ended_at, a.provider_version
  from tekil.refund_attempt a join tekil.refund f on f.refund_id = a.refund_id;
insert into tekil.kept_body (operation_id, due_at)
select f.refund_id, f.completed_at from tekil.refund f
 where f.completed_at is not null
   and exists (select from tekil.refund_attempt a where a.refund_id = f.refund_id and (a.request_body <> '' or a.answer_body is not null));
grant insert on tekil.kept_body to tekil_engine;
drop table tekil.refund_attempt;

insert into tekil.case_kind (kind, severity, meaning, due_days, ends_by) values
    ('refund_in_doubt', 'critical', 'a refund may have been made before a restore, and cannot be accepted now', 1, '{close_case}');

create table tekil.status_rule (
    kind           text not null,
    state          text not null references tekil.payment_status,
    payment_status text not null,
    primary key (kind, state)
);
comment on table tekil.status_rule is
    'The status that a payment shows while its latest operation is of this kind and state. Operations without a row leave it as it was.';
insert into tekil.status_rule select 'payment', s.status, s.status from tekil.payment_status s;
grant select on tekil.status_rule to tekil_engine;
