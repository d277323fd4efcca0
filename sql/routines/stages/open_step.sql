-- The id of the operation that a payment waits for: its open step, or else its own.
create or replace function tekil.open_step(id uuid) returns uuid
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return coalesce((select o.operation_id from tekil.payment_step o where o.payment_id = id and o.completed_at is null), id);
end
$$;
revoke all on function tekil.open_step from public;
grant execute on function tekil.open_step to tekil_engine;
