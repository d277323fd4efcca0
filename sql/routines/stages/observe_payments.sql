-- needs: stages/follow_provider stages/update_stage stages/prompt_inquiry
-- Applies outcomes that arrived after their operation had ended, if that was the first step of a staged payment: this is how a
-- page is paid and how a hold lapses. Returns the outcomes that may still call for a case. `details` is indexed by arrival.
create or replace function tekil.observe_payments(late tekil.finish_row[], details text[], instance uuid, moment timestamptz)
    returns tekil.finish_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    reported tekil.finish_row;
    step tekil.payment_step;
    paid tekil.payment;
    rest tekil.finish_row[] := '{}';
begin
    foreach reported in array late loop
        select * into step from tekil.payment_step s where s.operation_id = reported.operation_id and s.completed_at is not null;
        if step.operation_id = step.payment_id then
            select * into paid from tekil.payment p where p.operation_id = step.payment_id for no key update;
            if tekil.follow_provider(paid, reported, details[reported.arrival]::jsonb, instance, moment) then
                rest := rest || reported;
            end if;
            perform tekil.update_stage(paid.operation_id, coalesce(reported.code, reported.outcome), instance, moment);
        else
            perform tekil.prompt_inquiry(step.payment_id) where step.status = 'Failed' and reported.outcome = 'captured';
            rest := rest || reported;
        end if;
    end loop;
    return rest;
end
$$;
revoke all on function tekil.observe_payments from public;
grant execute on function tekil.observe_payments to tekil_engine;
