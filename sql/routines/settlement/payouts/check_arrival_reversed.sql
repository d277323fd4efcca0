-- Trigger that lets a payout match be deleted only with its reversal.
create or replace function tekil.check_arrival_reversed() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if exists (select from gone g where not exists (select from tekil.arrival_reversal r where r.arrival_id = g.arrival_id)) then
        raise exception 'an arrival is reversed, and never just deleted' using errcode = 'P0001';
    end if;
    return null;
end
$$;
revoke all on function tekil.check_arrival_reversed() from public;
