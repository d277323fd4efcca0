-- needs: settlement/void/plan_void
-- Whether a file's void is quick enough to be previewed by a dry run, within the console's statement timeout. A line that another
-- file inherits unchanged counts as a fifth.
create or replace function tekil.is_small_void(file tekil.settlement_file, plan tekil.void_plan) returns boolean
    language sql immutable
    set search_path = pg_catalog
as $$
    select cardinality((plan).lines) + ((file).inserted_count - cardinality((plan).lines)) / 5 <= 1000
$$;
revoke all on function tekil.is_small_void from public;
