-- needs: corrections/current_correction
-- Stores an object's outcome if that differs from its latest correction, or else from its status. Returns whether it did.
-- An outcome that moved nothing has the original amount.
create or replace function tekil.add_correction(id uuid, status text, original_minor bigint, moved_minor bigint, currency text,
    corrected_by text, is_returned boolean default false, booked_refund uuid default null) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    latest constant tekil.correction := tekil.current_correction(id);
    outcome constant text := case when is_returned then 'Returned' when moved_minor > 0 then 'Completed' else 'Failed' end;
    minor constant bigint := case outcome when 'Completed' then moved_minor else original_minor end;
begin
    insert into tekil.correction
    select id, coalesce(latest.sequence, 0) + 1, outcome, minor, currency, booked_refund, corrected_by, clock_timestamp()
     where (outcome, minor) <> (coalesce(latest.outcome, status), coalesce(latest.amount_minor, original_minor))
       and (latest.outcome is not null or not is_returned); -- a plain return is no correction
    return found;
end
$$;
revoke all on function tekil.add_correction from public;
