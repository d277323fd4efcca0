-- Whether a case of this kind holds the money that it puts in doubt.
create or replace function tekil.holds_money(case_kind text) returns boolean
    language sql immutable parallel safe
    return case_kind in ('late_decline', 'amount_mismatch', 'corrected_line', 'capture_mismatch', 'capture_contradicted', 'cancellation_contradicted',
        'unexpected_refund', 'refund_contradicted', 'refund_mismatch', 'withdrawal_contradicted', 'withdrawal_mismatch', 'chargeback',
        'dispute_contradicted');
revoke all on function tekil.holds_money from public;
grant execute on function tekil.holds_money to tekil_engine;
