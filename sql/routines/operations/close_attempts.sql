-- needs: operations/finish_row
-- Stores the responses with their attempts. Returns the ordinary ones, where the sender reports a capture or a decline: their
-- event is derived from the attempt.
create or replace function tekil.close_attempts(reported tekil.finish_row[], answers text[], instance uuid, moment timestamptz)
    returns uuid[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    ordinary uuid[];
begin
    with closed as (
        update tekil.stored_attempt a
           set state = case when o.outcome in ('not_sent', 'expired') then 'not_sent'
                            when o.http_status is null then 'no_answer' else 'answered' end,
               http_status = o.http_status, why = o.code, ended_at = moment,
               -- The engine masks a charge's token. It does not know the one that another kind's response may repeat.
               answer_body = left(case o.kind when 'payment' then answers[o.arrival] else tekil.mask_payment_method(answers[o.arrival]) end, 65536),
               end_event = case when o.outcome in ('captured', 'declined') and o.was is not null and not o.asked
                                     and o.http_status is not null and o.reference is not null and a.instance_id = instance
                                then nextval('tekil.key_event_event_id_seq') end
          from unnest(reported) o
         where a.operation_id = o.operation_id and a.attempt = o.attempt
           and (a.state = 'open' or a.state = 'no_answer' and o.http_status is not null and (o.outcome <> 'not_sent' or a.why = 'sender_lost'))
        returning a.operation_id, a.end_event)
    select coalesce(array_agg(c.operation_id), '{}') into ordinary from closed c where c.end_event is not null;
    return ordinary;
end
$$;
revoke all on function tekil.close_attempts from public;
grant execute on function tekil.close_attempts to tekil_engine;
