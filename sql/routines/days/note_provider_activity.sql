-- needs: days/read_provider_activity
-- Stores the providers' activity in the next quarter of an hour, once its payments have had time to commit.
create or replace function tekil.note_provider_activity() returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    quarter constant interval := '15 minutes';
    settled constant timestamptz := date_bin(quarter, clock_timestamp() - interval '10 minutes', timestamptz 'epoch');
    span tstzrange;
    since timestamptz;
begin
    select s.noted into span from tekil.provider_activity_span s
     where s.only_row and (isempty(s.noted) or upper(s.noted) < settled) for no key update skip locked;
    if not found then
        return;
    end if;
    since := coalesce(upper(span), settled - quarter);
    insert into tekil.provider_activity select * from tekil.read_provider_activity(since, since + quarter);
    -- Time without payments, such as a night with no engine, is passed at once.
    update tekil.provider_activity_span s
       set noted = tstzrange(coalesce(lower(span), since), least(settled, date_bin(quarter,
               least((select min(p.created_at) from tekil.payment p where p.created_at >= since + quarter),
                     (select min(o.created_at) from tekil.payment_step o where o.kind = 'capture' and o.created_at >= since + quarter)),
               timestamptz 'epoch')))
     where s.only_row;
    delete from tekil.provider_activity a where a.quarter < (select max(d.ends_at) from tekil.closed_day d);
end
$$;
revoke all on function tekil.note_provider_activity() from public;
grant execute on function tekil.note_provider_activity() to tekil_engine;
