-- needs: holds/send_obstacle actions/follow_request actions/look_at_action evidence/provider_evidence evidence/contrary_keys
-- Brings requests to where they are: operations under way to their end, what nobody decided in time to expired. Returns how
-- many still wait for an operation.
create or replace function tekil.follow_actions(most int) returns int
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    held tekil.action_request;
    look tekil.action_look;
    waiting int := 0;
begin
    for held in
        select r.* from tekil.action_request r
         where r.state in ('executing', 'unknown')
           and exists (select from tekil.request_operation(r) f
                        where f.status in ('Completed', 'Failed') or f.status = 'Unknown' and r.state = 'executing')
         order by r.updated_at limit most for no key update of r skip locked
    loop
        perform tekil.follow_request(held);
    end loop;
    for held in
        select * from tekil.action_request r where r.state = 'pending' and r.expires_at <= clock_timestamp()
         order by r.updated_at limit most for no key update skip locked
    loop
        perform tekil.follow_request(held);
    end loop;
    -- Evidence that arrived after the request must not wait for an approver to find it, and neither must a hold that has ended,
    -- or a bulk request with nothing left to resolve.
    for held in
        select * from tekil.action_request r
         where r.state = 'pending'
           and case when r.effect ? 'bulk' then (tekil.preview_bulk(r.kind, r.object_id, r.evidence)).code is not null
                    when r.kind like 'resolve%'
                    then (select (r.kind like 'resolve\_not\_%' or r.kind = 'resolve_authorized')
                                 and tekil.provider_evidence(s.open_id) <> coalesce(r.effect -> 'providerEvidence', '[]')
                                 or not coalesce(r.effect -> 'contraryEvidence', '[]') @> tekil.contrary_keys(s, r.kind)
                            from tekil.outcome_subject s where s.id = tekil.uuid_of(r.object_id))
                    when r.kind = 'send_withdrawal'
                    then (select w.approval <> 'pending' or tekil.send_obstacle('withdrawal', w.withdrawal_id) <> 'switched_off'
                      from tekil.withdrawal w where w.withdrawal_id = r.request_id)
                    when r.kind in ('capture_payment', 'cancel_payment')
                    then r.object_version <> (select p.version from tekil.payment p where p.operation_id = r.operation_id) end
         order by r.updated_at limit most for no key update skip locked
    loop
        look := tekil.look_at_action(held.kind, held.object_id, held.amount_minor, held.evidence);
        continue when held.kind = 'send_withdrawal' and look.code is null; -- an earlier one's money has paid the debt
        perform tekil.move_request(held.request_id, 'stale', 'engine', coalesce(look.code, 'stale'), look.facts);
    end loop;
    select count(*) into waiting from tekil.action_request r where r.state = 'executing';
    return waiting;
end
$$;
revoke all on function tekil.follow_actions(int) from public;
grant execute on function tekil.follow_actions(int) to tekil_engine;
