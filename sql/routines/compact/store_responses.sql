-- Closes the first attempts of the payments that tekil.complete_charges has just completed, where the row cannot derive them.
-- `arrivals` are positions in the other arrays. An attempt that was part of the payment's row is written once, with its response.
create or replace function tekil.store_responses(arrivals bigint[], operation_ids uuid[], answers text[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with paid as (
        select p.operation_id, p.provider_id, p.accepted_by, p.accepted_at, p.completed_at, p.send_before, p.provider_version, p.start_event,
               p.http_status, left(answers[i.arrival], 65536) as answer_body, nextval('tekil.key_event_event_id_seq') as end_event
          from unnest(arrivals) as i (arrival) join tekil.payment p on p.operation_id = operation_ids[i.arrival]),
    written as (
        insert into tekil.stored_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, send_before, state, http_status,
            answer_body, started_at, ended_at, provider_version, start_event, end_event)
        select p.operation_id, 1, p.provider_id, 1, p.accepted_by, p.send_before, 'answered', p.http_status, p.answer_body, p.accepted_at,
               p.completed_at, p.provider_version, p.start_event, p.end_event
          from paid p where p.send_before is not null)
    update tekil.stored_attempt a
       set state = 'answered', http_status = p.http_status, answer_body = p.answer_body, ended_at = p.completed_at, end_event = p.end_event
      from paid p where a.operation_id = p.operation_id and a.attempt = 1 and p.send_before is null;
end
$$;
revoke all on function tekil.store_responses from public;
grant execute on function tekil.store_responses to tekil_engine;
