-- Whether a charge may still be on its way to the provider, so that nothing says yet that it was not made: an attempt is
-- open; or somebody else than its sender closed it, and its sender may write until send_before. Who has ended the attempt
-- it sent itself writes no more.
create or replace function tekil.may_be_under_way(operation_id uuid, not_charged boolean) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (
        select from tekil.provider_attempt a join tekil.payment p on p.operation_id = a.operation_id
         where a.operation_id = may_be_under_way.operation_id
           and (a.state = 'open'
                or not_charged and a.send_before > clock_timestamp() and a.end_event is null
                   and not exists (select from tekil.key_event k
                                    where k.merchant_id = p.merchant_id and k.idempotency_key = p.idempotency_key
                                      and k.kind in ('answer', 'no_answer', 'not_sent') and k.instance_id = a.instance_id
                                      and (k.facts ->> 'attempt')::int = a.attempt)))
$$;
revoke all on function tekil.may_be_under_way(uuid, boolean) from public;
grant execute on function tekil.may_be_under_way(uuid, boolean) to tekil_engine;
