-- needs: operations/close_attempts operations/operation compact/provider_attempt
-- An outcome that arrives after its lease was lost posts nothing: it closes its attempt and becomes an event. An Unknown
-- operation that nobody holds is then due for an inquiry. The records are locked.
create or replace function tekil.keep_late_outcomes(lost tekil.finish_row[], answers text[], instance uuid, moment timestamptz)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    select o.merchant_id, o.idempotency_key, l.operation_id, 'lease_lost', instance,
           jsonb_strip_nulls(jsonb_build_object('attempt', l.attempt, 'proof', l.outcome, 'httpStatus', l.http_status,
               'code', l.code, 'providerReference', l.reference)), moment
      from unnest(lost) l cross join lateral (select * from tekil.operation x where x.operation_id = l.operation_id limit 1) o
     -- After the final state, only a contradiction is news. A page that was created may well be declined later.
     where case o.status when 'Completed' then l.outcome in ('declined', 'refused') and o.kind <> 'checkout'
                         when 'Failed' then l.outcome = 'captured'
                         else l.outcome <> 'left' end;
    insert into tekil.reevaluation (operation_id)
    select a.operation_id from unnest(lost) l join tekil.provider_attempt a on a.operation_id = l.operation_id and a.attempt = l.attempt
     where l.outcome in ('not_sent', 'refused') and l.http_status is not null and (a.state = 'open' or a.why = 'sender_lost')
    on conflict do nothing;
    perform tekil.close_attempts(lost, answers, instance, moment);
    update tekil.idempotency_record r set locked_until = moment
     where r.operation_id = any (array(select l.operation_id from unnest(lost) l))
       and r.status = 'Unknown' and r.lease_holder is null and r.locked_until > moment;
end
$$;
revoke all on function tekil.keep_late_outcomes from public;
grant execute on function tekil.keep_late_outcomes to tekil_engine;
