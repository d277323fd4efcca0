-- needs: ledger/charge_posting
-- The tekil.charge_posting of these payments.
-- A plan is kept from call to call, which a function of SQL alone would make anew for each batch.
create or replace function tekil.charge_effect(operation_ids uuid[])
    returns table (operation_id uuid, part text, line smallint, account_id bigint, amount_minor bigint, currency text,
                   reservation_status text)
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query
    select p.operation_id, e.part, e.line, e.account_id, e.amount_minor, p.currency, e.reservation_status
      from unnest(operation_ids) as wanted (operation_id)
      join tekil.payment p on p.operation_id = wanted.operation_id
      cross join lateral tekil.charge_posting(p.source, p.account_id, p.collection_account_id, p.amount_minor,
                                            coalesce(p.captured_minor, p.amount_minor), p.currency) e;
end
$$;
revoke all on function tekil.charge_effect(uuid[]) from public;
grant execute on function tekil.charge_effect(uuid[]) to tekil_engine;
