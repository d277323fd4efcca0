-- needs: refusals/expire_refusals metrics/claim_metric_task metrics/roll_up_resolution
-- Rolls up new samples, then deletes expired samples and alarms in bounded batches and compacts the outbox counter.
create or replace function tekil.roll_up_metrics(moment timestamptz) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    changed timestamptz;
    resolution record;
begin
    if tekil.claim_metric_task('rollup', moment) is null then
        return;
    end if;
    select s.changed_from into changed from tekil.metric_state s for no key update;
    update tekil.metric_state set changed_from = null;
    for resolution in select r.step_seconds, lag(r.step_seconds) over (order by r.step_seconds) as finer
                        from tekil.metric_resolution r order by r.step_seconds offset 1
    loop
        perform tekil.roll_up_resolution(resolution.step_seconds, resolution.finer, changed);
    end loop;
    for resolution in select r.step_seconds, r.retention from tekil.metric_resolution r loop
        delete from tekil.metric_sample s
         where s.ctid = any (array(select o.ctid from tekil.metric_sample o
                                    where o.step_seconds = resolution.step_seconds and o.scope in ('all', 'merchant', 'provider')
                                      and o.at < moment - resolution.retention limit 5000));
    end loop;
    perform tekil.expire_refusals(moment);
    delete from tekil.alarm a where a.cleared_at < moment - (select max(r.retention) from tekil.metric_resolution r);
    with changes as (delete from tekil.outbox_backlog_change c returning c.messages)
    insert into tekil.outbox_backlog_change select coalesce(sum(c.messages), 0) from changes c;
end
$$;
revoke all on function tekil.roll_up_metrics(timestamptz) from public;
grant execute on function tekil.roll_up_metrics(timestamptz) to tekil_engine;
