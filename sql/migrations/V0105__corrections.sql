-- What a payment, refund or withdrawal came to after its provider revised the outcome. The latest row counts.
create table tekil.correction (
    object_id uuid not null,
    sequence int not null check (sequence > 0),
    outcome text not null check (outcome in ('Completed', 'Failed', 'Returned')),
    amount_minor bigint not null check (amount_minor > 0),
    currency text not null references tekil.currency,
    booked_refund_id uuid,
    corrected_by text not null,
    at timestamptz not null,
    primary key (object_id, sequence)
);
comment on column tekil.correction.booked_refund_id is 'The refund that was recorded when a Failed one turned out to be paid.';
grant select on tekil.correction to tekil_engine;

alter table tekil.outbox_message drop constraint outbox_message_kind, add constraint outbox_message_kind check (kind = any (
    '{PaymentRequested,PaymentCompleted,PaymentFailed,PaymentUnknown,PaymentAuthorized,PaymentCanceled,PaymentCorrected,PaymentUpdated,'
    'PaymentCaptureFailed,PaymentCancellationFailed,RefundRequested,RefundCompleted,RefundFailed,RefundUnknown,RefundCorrected,'
    'DisputeOpened,DisputeWon,DisputeLost,DisputeVoided,DisputeUpdated,'
    'WithdrawalCompleted,WithdrawalFailed,WithdrawalUnknown,WithdrawalReturned,WithdrawalCorrected}'::text[])) not valid;
