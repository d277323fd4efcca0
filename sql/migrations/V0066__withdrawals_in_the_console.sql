-- Operators search transfers and withdrawals, add notes to a withdrawal and request status inquiries for it.

alter table tekil.ask_now drop constraint ask_now_operation_id_fkey;
alter table tekil.desk_note
    drop constraint desk_note_kind_check,
    add constraint desk_note_kind_check check (kind in ('payment', 'case', 'request', 'withdrawal'));

create index merchant_transfer_by_key on tekil.merchant_transfer (idempotency_key);
create index withdrawal_by_key on tekil.withdrawal (idempotency_key);
create index withdrawal_destination on tekil.withdrawal (merchant_id, coalesce(destination, ''));
create index action_request_withdrawal on tekil.action_request (object_id) where kind in ('send_withdrawal', 'resolve_paid', 'resolve_not_paid');
create index reconciliation_case_subject on tekil.reconciliation_case (subject) where operation_id is null;
