-- needs: metrics/claim_metric_task
-- Claims a once-a-second task and returns the seconds that its reading stands for: the last whole one, and up to two that
-- a late run skipped. A longer interruption stays a gap. Null: another engine has taken the reading.
create or replace function tekil.begin_gauge_sample(task text, moment timestamptz) returns timestamptz[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    previous timestamptz := tekil.claim_metric_task(task, moment);
    latest timestamptz := date_trunc('second', moment) - interval '1 second';
    earliest timestamptz := case when previous between latest - interval '2 seconds' and latest then previous else latest end;
begin
    if previous is null then
        return null;
    end if;
    update tekil.metric_state set changed_from = least(changed_from, earliest);
    return array(select generate_series(earliest, latest, interval '1 second'));
end
$$;
revoke all on function tekil.begin_gauge_sample(text, timestamptz) from public;
