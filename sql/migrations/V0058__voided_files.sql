-- Voiding of settlement files that have taken effect.

alter table tekil.settlement_file drop constraint settlement_file_state_check,
    add constraint settlement_file_state_check check (state in ('importing', 'imported', 'quarantined', 'withdrawn', 'voided'));

-- A line that a later file lists again. That file inherits the line if the first one is voided.
create table tekil.settlement_repeat (
    line_id       bigint not null references tekil.settlement_line on delete cascade,
    file_id       bigint not null references tekil.settlement_file,
    record_no     bigint not null,
    physical_line bigint not null,
    replacement   jsonb, -- this file's own row of tekil.settlement_line, if its content differs
    primary key (line_id, file_id)
);
create index settlement_repeat_file on tekil.settlement_repeat (file_id);
grant select, insert on tekil.settlement_repeat to tekil_engine;

-- A void reverses its postings in one transaction per currency.
create table tekil.voided_posting (
    transaction_id uuid primary key references tekil.ledger_transaction,
    request_id     uuid not null references tekil.action_request
);
create trigger append_only before update or delete or truncate on tekil.voided_posting
    for each statement execute function tekil.refuse_change();
grant select on tekil.voided_posting to tekil_engine;
alter table tekil.ledger_transaction drop constraint ledger_transaction_kind,
    add constraint ledger_transaction_kind check (kind in ('charge', 'funding', 'reversal', 'resolution', 'transfer', 'write_off',
        'adjustment', 'chargeback', 'refund_failure', 'fee', 'payout', 'debt', 'suspense', 'void')) not valid;

-- A voided fact gets another truth, so that the same report in a later file opens a case again. Only the owner may update facts.
alter table tekil.reconciliation_case_fact add column is_voided boolean not null default false;
drop trigger append_only on tekil.reconciliation_case_fact;
create trigger append_only before update of kind, subject, case_id, instance_id, facts, at or delete or truncate
    on tekil.reconciliation_case_fact for each statement execute function tekil.refuse_change();

drop function if exists tekil.reported_disputes(tekil.payment, tekil.dispute_report),
    tekil.group_dispute_facts(tekil.payment, tekil.dispute_report), tekil.dispute_facts(tekil.payment, tekil.dispute_report);

insert into tekil.case_kind (kind, severity, meaning, due_days, ends_by) values
    ('voided_failure', 'critical', 'a payment or refund was failed on the evidence of a file that is voided', 1, '{close_case}');

insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning) values
    ('void_settlement', 'file', true, false, true, 'reverse the postings and matches of a settlement file');
insert into tekil.action_right (kind, role, may_request, may_decide)
select 'void_settlement', r.role, r.may_request, r.may_decide from tekil.action_right r where r.kind = 'apply_settlement';
insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
select concat_ws('.', l.measure, 'void_settlement', l.role, l.currency), l.measure, 'void_settlement', l.role, l.currency, l.value
  from tekil.action_limit l where l.kind = 'apply_settlement';
insert into tekil.action_reason (kind, code, meaning) values
    ('void_settlement', 'file_wrong', 'the file is wrong, or belongs to another provider'),
    ('void_settlement', 'file_misread', 'the file was read with the wrong profile'),
    ('void_settlement', 'other', 'something else; the text says what');
