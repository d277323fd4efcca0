-- needs: stages/hold_has_ended
-- The status of an Unknown payment once it is resolved as charged, not_charged or authorized. A capture that was not made leaves the hold.
create or replace function tekil.resolved_status(paid tekil.payment, resolution text) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    open_kind constant text := (select o.kind from tekil.payment_step o where o.payment_id = paid.operation_id and o.completed_at is null);
begin
    return case when resolution = 'charged' then 'Completed'
                when open_kind = 'capture' and tekil.hold_has_ended(paid.operation_id) then 'Canceled'
                when resolution = 'authorized' or open_kind = 'capture' then 'Authorized'
                when open_kind = 'cancellation' or exists (select from tekil.staged_payment s
                                                            where s.payment_id = paid.operation_id and s.reached = 'Authorized') then 'Canceled'
                else 'Failed' end;
end
$$;
revoke all on function tekil.resolved_status from public;
grant execute on function tekil.resolved_status to tekil_engine;
