-- Moves every row of the planned payments to the payment's time, with its own latency. Their messages count as sent, and
-- the counters of the last minute become totals. A time before the claim is already in the past, and one after the batch is a deadline.
do $$
declare
    target record;
begin
    delete from tekil.outbox_message;
    perform tekil.fold_flow(interval '-1 minute');
    for target in
        select distinct on (c.oid) c.oid, a.attname from pg_class c join pg_attribute a on a.attrelid = c.oid
         where c.relnamespace = 'tekil'::regnamespace and c.relkind = 'r' and a.attname in ('operation_id', 'transaction_id')
    loop
        perform pg_temp.rewrite_times(target.oid,
            $t$case when t.%1$I < p.claimed_at then t.%1$I
                    when t.%1$I = p.claimed_at then p.at
                    when t.%1$I <= coalesce(p.sent_at, p.done_at) then p.at + interval '4 milliseconds'
                    when t.%1$I <= p.answered_at then p.at + p.latency
                    when t.%1$I <= p.done_at then p.at + p.asked_after
                    else p.at + (t.%1$I - p.claimed_at) end$t$,
            format('from plan p where p.operation_id = t.%I', target.attname));
    end loop;
    analyze tekil.payment, tekil.idempotency_record, tekil.payment_state_change, tekil.stored_attempt, tekil.ledger_entry;
end
$$
