-- What a payment has credited to its account before any correction. A Failed one has what operators moved there of its late charge.
create or replace function tekil.credited_minor(paid tekil.payment) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return case paid.status when 'Completed' then coalesce(paid.captured_minor, paid.amount_minor) else (
        select coalesce(sum(e.amount_minor), 0) from tekil.action_request q join tekil.ledger_entry e on e.transaction_id = q.request_id
         where q.operation_id = paid.operation_id and q.kind = 'move_suspense' and e.account_id = paid.collection_account_id) end;
end
$$;
revoke all on function tekil.credited_minor from public;
