-- Whether version 1 of the merchant API lacks this kind of message. The list is version 1's, and never changes.
create or replace function tekil.is_version_2_event(kind text) returns boolean
    language sql immutable parallel safe
    return kind <> all ('{PaymentRequested,PaymentCompleted,PaymentFailed,PaymentUnknown,PaymentAuthorized,PaymentCanceled,'
        'RefundRequested,RefundCompleted,RefundFailed,RefundUnknown,DisputeOpened,DisputeWon,DisputeLost,DisputeVoided,'
        'WithdrawalCompleted,WithdrawalFailed,WithdrawalUnknown,WithdrawalReturned}'::text[]);
revoke all on function tekil.is_version_2_event from public;
grant execute on function tekil.is_version_2_event to tekil_engine;
