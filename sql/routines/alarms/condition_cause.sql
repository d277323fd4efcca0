-- needs: clearing/failed_posting
-- Why a state alarm of tekil.alarm_conditions is active. Null for a kind that has only one cause.
create or replace function tekil.condition_cause(alarm_kind text, alarm_subject text) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    if alarm_kind = 'provider' then
        return (select s.cause from tekil.provider_state s join tekil.provider v using (provider_id)
                 where v.name = alarm_subject and s.breaker <> 'closed' order by s.updated_at desc limit 1);
    elsif alarm_kind = 'provider_refusing' then
        return (select r.cause from tekil.provider_refusal r join tekil.provider v using (provider_id) where v.name = alarm_subject);
    elsif alarm_kind = 'fetch_failing' then
        return (select case when f.failing_since is null then 'overdue' else f.error_cause end
                  from tekil.settlement_fetch f join tekil.provider v using (provider_id) where v.name = alarm_subject);
    elsif alarm_kind = 'posting_failing' then
        return (select format('"%s": %s', x.file_name, x.error) from tekil.failed_posting x join tekil.provider v using (provider_id)
                 where v.name = alarm_subject);
    elsif alarm_kind = 'clock' then
        return (select case when i.clock_offset_seconds > 0 then 'fast' else 'slow' end from tekil.engine_instance i
                 where i.ended_at is null and i.host || ':' || i.pid = alarm_subject
                 order by i.heartbeat_at desc limit 1);
    elsif alarm_kind in ('audit_key', 'audit_head', 'connections', 'certificate', 'disk_space') then
        return (select p.cause from tekil.engine_problem p join tekil.engine_instance i using (instance_id)
                 where p.kind = alarm_kind and i.host || ':' || i.pid = alarm_subject order by i.heartbeat_at desc limit 1);
    end if;
    return null;
end
$$;
revoke all on function tekil.condition_cause(text, text) from public;
