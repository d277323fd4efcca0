-- Trigger that records each statement's change of the outbox backlog. It only inserts, so payments share no counter row.
create or replace function tekil.count_outbox_backlog() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog, pg_temp
as $$
begin
    if tg_op = 'TRUNCATE' then
        delete from tekil.outbox_backlog_change;
    end if;
    if tg_op in ('INSERT', 'UPDATE') then
        insert into tekil.outbox_backlog_change select count(*) from added m where m.state <> 'sent' having count(*) > 0;
    end if;
    if tg_op in ('DELETE', 'UPDATE') then
        insert into tekil.outbox_backlog_change select -count(*) from removed m where m.state <> 'sent' having count(*) > 0;
    end if;
    return null;
end
$$;
revoke all on function tekil.count_outbox_backlog() from public;
