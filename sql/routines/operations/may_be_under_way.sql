-- needs: compact/provider_attempt
-- Whether a request may still reach the provider: an attempt is open, or, before a resolution as not executed, its
-- send_before has not passed. A charge is exempt from that wait once its own sender has closed the attempt.
create or replace function tekil.may_be_under_way(id uuid, not_executed boolean) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (
        select from tekil.provider_attempt a
         where a.operation_id = id
           -- An event may have ended a payment's first step while its sender was lost, and then nobody closes the attempt.
           and (select s.completed_at from tekil.payment_step s where s.operation_id = id) is null
           and (a.state = 'open'
                or not_executed and a.send_before > clock_timestamp() and a.end_event is null
                   and not exists (select from tekil.payment p join tekil.key_event k using (merchant_id, idempotency_key)
                                    where p.operation_id = id and k.kind in ('answer', 'no_answer', 'not_sent')
                                      and k.instance_id = a.instance_id and (k.facts ->> 'attempt')::int = a.attempt)))
$$;
revoke all on function tekil.may_be_under_way from public;
grant execute on function tekil.may_be_under_way to tekil_engine;
