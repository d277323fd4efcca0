-- Whether a transaction's id has moved money before: repeated (just this), other (something else), null (not used).
create or replace function tekil.transfer_told(transaction_id uuid, kind text, source bigint, target bigint,
    amount_minor bigint) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select case when t.kind = transfer_told.kind
                         and (select array_agg(e.account_id || ' ' || e.amount_minor order by e.line) from tekil.ledger_entry e
                               where e.transaction_id = t.transaction_id)
                             = array[source || ' ' || -transfer_told.amount_minor, target || ' ' || transfer_told.amount_minor]
                        then 'repeated' else 'other' end
              from tekil.ledger_transaction t where t.transaction_id = transfer_told.transaction_id);
end
$$;
revoke all on function tekil.transfer_told(uuid, text, bigint, bigint, bigint) from public;
