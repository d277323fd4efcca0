-- needs: holds/holds_money
-- Has tekil.follow_hold look at these cases again at the commit.
create or replace function tekil.review_holds(case_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.reconciliation_case c set state = c.state where c.case_id = any (case_ids) and c.state = 'open' and tekil.holds_money(c.kind);
end
$$;
revoke all on function tekil.review_holds from public;
