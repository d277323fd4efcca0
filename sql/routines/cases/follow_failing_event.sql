-- needs: cases/open_subject_cases
-- An event that has failed three times has a case until it is applied.
create or replace function tekil.follow_failing_event() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    own constant uuid := md5('event ' || new.event_id)::uuid;
begin
    perform tekil.open_subject_cases('{cannot_post}', '{null}', array[own], null, '{""}', array[jsonb_strip_nulls(jsonb_build_object(
                'eventId', new.event_id, 'providerId', new.provider_id, 'operationReference', new.subject_id))], '00000000-0000-0000-0000-000000000000')
      where new.state = 'waiting';
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
     where new.state <> 'waiting' and c.kind = 'cannot_post' and c.subject = own and c.state = 'open';
    return null;
end
$$;
revoke all on function tekil.follow_failing_event from public;

create or replace trigger failing after update on tekil.provider_event
    for each row when (new.tries > 3) execute function tekil.follow_failing_event();
