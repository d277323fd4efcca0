-- Stores a case's amount before it changes, for tekil.case_amount.
create or replace function tekil.keep_case_amount() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    insert into tekil.case_amount_change (case_id, changed_at, earlier_minor) values (old.case_id, clock_timestamp(), old.at_risk_minor);
    return null;
end
$$;
revoke all on function tekil.keep_case_amount() from public;
