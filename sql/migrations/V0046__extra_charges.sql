-- Refunds of extra charges: a second charge of a Completed payment, or a charge of a Failed one.

alter table tekil.refund add column charge_reference text;
comment on column tekil.refund.charge_reference is
    'The provider''s reference of the extra charge that it returns. Null for a refund of the payment itself.';
create unique index refund_extra_charge on tekil.refund (operation_id, charge_reference)
    where charge_reference is not null and status <> 'Failed' and reversed_at is null;

alter table tekil.reconciliation_case add column is_refund_due boolean not null default false;
comment on column tekil.reconciliation_case.is_refund_due is 'Resolved by posting an extra charge that is not refunded yet.';
create index reconciliation_case_pending on tekil.reconciliation_case (case_id) where state = 'open' or is_refund_due;

insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning) values
    ('refund_charge', 'case', true, false, true, 'refund a duplicate charge, or the charge of a Failed payment');
insert into tekil.action_right (kind, role, may_request, may_decide)
select 'refund_charge', r.role, r.may_request, r.may_decide from tekil.action_right r where r.kind = 'return_charge';
insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
select concat_ws('.', l.measure, 'refund_charge', l.role, l.currency), l.measure, 'refund_charge', l.role, l.currency, l.value
  from tekil.action_limit l where l.kind = 'reverse_payment';
update tekil.case_kind k set ends_by = '{refund_charge}' || k.ends_by where k.kind in ('duplicate_charge', 'late_capture');
insert into tekil.action_code values
    ('refund_at_provider', 'refused', 'The charge has no reference of its own, or another currency. Refund it at the provider.'),
    ('refund_reported', 'refused', 'The provider reports a refund that may be for this charge. Resolve that case first.');

do $$
begin
    execute format('alter table tekil.action_request drop constraint %I', (
        select c.conname from pg_constraint c
         where c.conrelid = 'tekil.action_request'::regclass and pg_get_constraintdef(c.oid) like 'CHECK%reverse_payment%refund_id%'));
end
$$;
alter table tekil.action_request add constraint action_request_refund
    check ((kind in ('reverse_payment', 'refund_charge')) = (refund_id is not null));

-- Every released reason stays valid, but a form offers only those that fit.
alter table tekil.action_reason add column is_offered boolean not null default true;
update tekil.action_reason r set is_offered = false
 where r.kind in ('resolve_charged', 'resolve_not_charged') and r.code not in ('provider_answer', 'other')
    or r.kind = 'reverse_payment' and r.code = 'provider_answer';
insert into tekil.action_reason (kind, code, meaning) values
    ('refund_charge', 'charged_in_error', 'the provider charged the customer in error'),
    ('refund_charge', 'customer_request', 'the customer asks for it'),
    ('refund_charge', 'other', 'something else; the text says what'),
    ('resolve_charged', 'in_statement', 'the provider''s statement lists the charge'),
    ('resolve_charged', 'customer_proof', 'the customer''s bank statement lists the charge'),
    ('resolve_not_charged', 'not_in_statement', 'the provider''s complete statement lacks the charge'),
    ('resolve_not_charged', 'never_arrived', 'the request never reached the provider');
