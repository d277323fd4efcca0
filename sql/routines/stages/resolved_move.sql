-- needs: stages/move_of stages/resolved_status
-- What a resolution does to an Unknown staged payment, which the caller holds. The provider gave no expiry for a new hold, so the
-- default of seven days counts from the payment's creation.
create or replace function tekil.resolved_move(held tekil.payment, resolution text, charged_minor bigint, cause text) returns tekil.stage_move
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    result tekil.stage_move := tekil.move_of(held.operation_id, cause, tekil.resolved_status(held, resolution), null, charged_minor);
begin
    if result.reaches <> 'Authorized' then
        result.failure_code := case when result.reaches <> 'Completed' then 'not_charged' end;
        return result;
    end if;
    update tekil.staged_payment s set overdue_at = s.authorized_until where s.payment_id = held.operation_id and s.reached = 'Authorized';
    if found then
        return tekil.move_of(held.operation_id, cause);
    end if;
    result.until := held.created_at + interval '7 days';
    result.warn_at := result.until - interval '24 hours';
    result.reference := (select o.provider_reference from tekil.payment_step o where o.payment_id = held.operation_id and o.completed_at is null);
    return result;
end
$$;
revoke all on function tekil.resolved_move from public;
grant execute on function tekil.resolved_move to tekil_engine;
