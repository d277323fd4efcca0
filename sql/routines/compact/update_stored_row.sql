-- needs: compact/expand_payments
-- Lets the owner UPDATE the two views that were tables in earlier releases. Routines write to the tables themselves.
-- The arguments are the table, and the condition that finds the old row ($2) in it.
create or replace function tekil.update_stored_row() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.expand_payments(array[p.operation_id], p.status) from tekil.payment p where p.operation_id = old.operation_id;
    execute (select format('update tekil.%I set %s where %s', tg_argv[0], string_agg(format('%1$I = ($1).%1$I', n.key), ', '), tg_argv[1])
               from jsonb_each(to_jsonb(new)) n where n.key = 'operation_id' or n.value <> to_jsonb(old) -> n.key)
      using new, old;
    return new;
end
$$;
revoke all on function tekil.update_stored_row from public;
create or replace trigger stored_row instead of update on tekil.provider_attempt
    for each row execute function tekil.update_stored_row('stored_attempt', 'operation_id = ($2).operation_id and attempt = ($2).attempt');
create or replace trigger stored_row instead of update on tekil.balance_reservation
    for each row execute function tekil.update_stored_row('stored_reservation', 'operation_id = ($2).operation_id');
