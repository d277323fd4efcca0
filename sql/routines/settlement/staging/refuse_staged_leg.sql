-- Trigger that refuses a match of a payment or refund that a staged file has matched. The unique key would skip it silently, in favour of a
-- row that may never become visible. The error is that of a lock timeout, so the caller tries again later.
create or replace function tekil.refuse_staged_leg() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
begin
    if exists (select from tekil.settlement_match_all m join tekil.settlement_turn t on t.staged_file_id = m.imported_with
                where m.leg_id = new.leg_id) then
        raise exception 'a settlement file that lists % is being imported', new.leg_id using errcode = 'lock_not_available';
    end if;
    return new;
end
$$;
revoke all on function tekil.refuse_staged_leg() from public;
create or replace trigger not_staged before insert on tekil.settlement_match_all
    for each row when (new.imported_with is null) execute function tekil.refuse_staged_leg();
