-- needs: stages/start_step stages/lacks_page operations/end_operations operations/finish_operations
-- Cancels authorizations at the provider once their time is over; the clock alone releases nothing. After three refusals the
-- payment is Unknown, so that operators see it, and so is a page whose provider does not say how it ended. Returns how many it took.
-- A checkout that has no page after the longest wait fails here, if the engine that its client asked has not failed it.
create or replace function tekil.end_overdue_stages(most int, instance uuid) returns int
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    overdue constant uuid[] := array(
        select s.payment_id from tekil.staged_payment s where s.overdue_at <= moment order by s.overdue_at limit most);
    due record;
    taken int;
begin
    select count(*) into taken
      from (select array_agg(d.id) as ids, array_agg(a.attempt) as open_attempts, array_agg(0::bigint) as epochs,
                   array_agg('left'::text) as outcomes, array_agg('no_page'::text) as codes, array_agg(false) as asked
              from unnest(overdue) d (id)
             cross join lateral (select max(x.attempt) as attempt from tekil.provider_attempt x
                                  where x.operation_id = d.id and x.state = 'open') a
             where tekil.lacks_page(d.id) having count(*) > 0) c,
           tekil.finish_operations(operation_ids => c.ids, lease_epochs => c.epochs, attempts => c.open_attempts,
               outcomes => c.outcomes, references_ => null, codes => c.codes, http_statuses => null, answers => null,
               instance => instance, asked => c.asked);
    for due in
        select p.operation_id, p.stage
          from unnest(overdue) d (payment_id)
         cross join lateral (select * from tekil.payment x where x.operation_id = d.payment_id for no key update skip locked) p
    loop
        update tekil.staged_payment s set overdue_at = null where s.payment_id = due.operation_id and s.overdue_at <= moment;
        continue when not found or due.stage not in ('Authorized', 'AwaitingCustomer'); -- an open step that fails sets it again
        taken := taken + 1;
        if due.stage = 'Authorized'
           and (select count(*) from tekil.payment_step o where o.payment_id = due.operation_id and o.requested_by = 'expiry') < 3 then
            perform tekil.start_step(gen_random_uuid(), due.operation_id, 'cancellation', null, 'expiry', null, instance);
        else
            perform tekil.prompt_inquiry(due.operation_id);
            perform tekil.end_operations('{}', null, instance, moment, moves => array[tekil.move_of(due.operation_id, 'overdue',
                doubt => case due.stage when 'Authorized' then 'hold_overdue' else 'page_overdue' end)]);
        end if;
    end loop;
    return taken;
end
$$;
revoke all on function tekil.end_overdue_stages from public;
grant execute on function tekil.end_overdue_stages to tekil_engine;
