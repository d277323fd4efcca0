-- needs: stages/note_step
-- Stores a step's decided state. Without an instance, operators or a settlement file have decided it.
create or replace function tekil.write_step(decided tekil.finish_row, instance uuid, moment timestamptz) returns tekil.payment_step
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    step tekil.payment_step;
begin
    update tekil.payment_step s
       set status = decided.becomes, completed_at = case when decided.becomes in ('Completed', 'Failed') then moment end,
           decline_code = case decided.outcome when 'declined' then coalesce(decided.code, 'declined') end,
           failure_code = case decided.becomes when 'Failed' then case decided.outcome when 'declined' then null when 'lapsed' then 'expired'
                              when 'expired' then 'not_sent' when 'refused' then 'provider_refused' else 'not_charged' end end,
           unknown_reason = case when decided.becomes = 'Unknown' and (s.status <> 'Unknown' or decided.reference is not null)
                                 then coalesce(decided.code, 'no_answer') else s.unknown_reason end,
           provider_reference = coalesce(decided.reference, s.provider_reference)
     where s.operation_id = decided.operation_id
    returning * into strict step;
    if step.status <> decided.was then
        perform tekil.note_step(step, jsonb_build_object('code', decided.code, 'providerReference', decided.reference), instance, moment);
    end if;
    if step.status = 'Failed' and step.kind = 'capture' then
        update tekil.payment p set captured_minor = null where p.operation_id = step.payment_id and p.completed_at is null;
    end if;
    return step;
end
$$;
revoke all on function tekil.write_step from public;
grant execute on function tekil.write_step to tekil_engine;
