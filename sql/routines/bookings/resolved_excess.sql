-- The excess over a payment's amount that its resolution as charged has posted to suspense.
create or replace function tekil.resolved_excess(payment uuid) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select coalesce((select e.amount_minor from tekil.ledger_entry e where e.transaction_id = payment and e.line = 4), 0));
end
$$;
revoke all on function tekil.resolved_excess(uuid) from public;
