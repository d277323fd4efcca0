-- needs: overview/due_unknown_payments
-- The oldest Unknown payments that began before a time, including pending ones.
create or replace function tekil.oldest_unknown_payments(most int, before timestamptz default 'infinity')
    returns table (operation_id uuid, merchant_id bigint, provider_id bigint, invoice_id text, amount_minor bigint, currency text,
                   since timestamptz)
    language plpgsql stable rows 100
    set search_path = pg_catalog
as $$
begin
    return query select * from tekil.due_unknown_payments(most, before, 'infinity');
end
$$;
revoke all on function tekil.oldest_unknown_payments from public;
