-- Stores the event that gives the dispute of the card payment $1 the status $2 and the reason $3. Evidence is due in eight days.
insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at)
select p.provider_id, sha256(convert_to($1::text || $2::text, 'UTF8')),
       jsonb_strip_nulls(jsonb_build_object('operationId', p.operation_id, 'status', $2::text, 'disputeReference', 'DSP-' || right($1::text, 4),
           'reason', $3::text, 'fee', '25.00',
           'evidenceDueAt', case $2::text when 'disputed' then tekil.utc_text(clock_timestamp() + interval '8 days') end))::text,
       clock_timestamp(), clock_timestamp()
  from tekil.payment p where p.invoice_id = $1::text
returning event_id::text
