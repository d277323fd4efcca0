-- needs: days/business_day
-- Makes a batch of lines whose day has come withdrawable, unless a fee, a reserve or a payout of their provider is still to be posted.
-- False if there is none.
create or replace function tekil.settle_due_lines(most int) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    today constant date := tekil.business_day(clock_timestamp());
begin
    with busy as materialized (
        select f.provider_id from tekil.settlement_file f where f.cleared_line is not null and f.state = 'imported' and f.consequences <> 'held'
        union
        select p.provider_id from tekil.clearing_payout c join tekil.payout p using (payout_id) where c.is_due)
    delete from tekil.unsettled_line u
     where u.line_id = any (array(
               select x.line_id from tekil.unsettled_line x
                where x.available_on <= today
                  and not exists (select from busy b where b.provider_id = (select l.provider_id from tekil.settlement_line l where l.line_id = x.line_id))
                order by x.available_on limit 10 * most for update skip locked));
    return found;
end
$$;
revoke all on function tekil.settle_due_lines from public;
