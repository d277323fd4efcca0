-- Trigger that lets a settlement match be deleted only with its reversal, or with the staged file that nobody has seen.
create or replace function tekil.check_reversed() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if exists (select from gone g where not exists (
                   select from tekil.settlement_reversal r where r.line_id = g.line_id and r.matched_at = g.at)
                 and not exists (select from tekil.settlement_turn t where t.staged_file_id = g.imported_with)) then
        raise exception 'a match is reversed, and never just deleted' using errcode = 'P0001';
    end if;
    return null;
end
$$;
revoke all on function tekil.check_reversed() from public;
