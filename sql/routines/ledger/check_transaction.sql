-- The row rules of tekil.ledger_transaction, called by its CHECK constraint. A change here does not check existing rows again.
create or replace function tekil.check_transaction(kind text, transaction_id uuid, operation_id uuid, reversal_of uuid) returns boolean
    language plpgsql immutable parallel safe
as $$
declare
    broken pg_catalog.text;
begin
    if kind = 'charge' and operation_id = transaction_id and reversal_of is null then
        return true;
    end if;
    broken := case
        when kind not in ('charge', 'funding', 'reversal', 'resolution', 'transfer', 'write_off', 'adjustment', 'chargeback', 'refund_failure',
                          'fee', 'payout', 'debt', 'suspense', 'void', 'withdrawal', 'withdrawal_return', 'conversion', 'rounding', 'financing',
                          'other_traffic', 'bank_entry', 'journal') then 'kind'
        when kind not in ('adjustment', 'chargeback', 'fee', 'debt', 'suspense', 'conversion')
             and (kind in ('charge', 'reversal', 'resolution', 'refund_failure')) <> (operation_id is not null) then 'operation'
        when (kind = 'reversal') <> (reversal_of is not null) or reversal_of <> operation_id or reversal_of = transaction_id then 'reversal'
        when kind in ('charge', 'resolution') and operation_id <> transaction_id then 'single'
    end;
    if broken is not null then
        raise check_violation using message = 'new row for relation "ledger_transaction" violates the rule ' || broken;
    end if;
    return true;
end
$$;
revoke all on function tekil.check_transaction from public;
grant execute on function tekil.check_transaction to tekil_engine;
