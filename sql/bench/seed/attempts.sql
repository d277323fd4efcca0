-- Seeds the attempts that are stored; one under way is open, as a killed engine leaves it.
insert into tekil.stored_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, send_before,
    state, http_status, answer_body, started_at, ended_at, start_event, end_event)
select d.operation_id, 1, $1, 1, $2, d.created_at + interval '29.5 seconds',
       case d.status when 'Processing' then 'open' when 'Unknown' then 'no_answer' else 'answered' end,
       case when d.status = 'Failed' then 201 end,
       case when d.status = 'Failed' then b.charge || ',"status":"declined"}' end,
       d.created_at + interval '4 milliseconds', case when d.status <> 'Processing' then d.ended_at end,
       nextval('tekil.key_event_event_id_seq'),
       case when d.status = 'Failed' then nextval('tekil.key_event_event_id_seq') end
  from bench_draft d
  cross join lateral (select '{"operationId":"' || d.operation_id || '","merchantReference":"' || d.invoice_id
                             || '","amount":"' || tekil.amount_text(d.amount_minor, 2) || '","currency":"TRY"' as charge) b
 where d.status <> 'Completed'
