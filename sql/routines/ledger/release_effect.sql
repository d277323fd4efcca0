-- What the end of a charge that took no money posts: nothing in the ledger; the reservation is released.
-- A plan is kept from call to call, which a function of SQL alone would make anew for each batch.
create or replace function tekil.release_effect(operation_ids uuid[])
    returns table (operation_id uuid, part text, line smallint, account_id bigint, amount_minor bigint, currency text,
                   reservation_status text)
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query
    select r.operation_id, 'reservation', null::smallint, r.account_id, r.amount_minor, r.currency, 'Released'
      from unnest(operation_ids) as wanted (operation_id)
      join tekil.stored_reservation r on r.operation_id = wanted.operation_id;
end
$$;
revoke all on function tekil.release_effect(uuid[]) from public;
grant execute on function tekil.release_effect(uuid[]) to tekil_engine;
