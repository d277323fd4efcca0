-- needs: days/business_day
-- Makes a batch of lines whose day has come withdrawable, unless a fee, a reserve or a payout is still to be posted. False if there is none.
create or replace function tekil.settle_due_lines(most int) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    today constant date := tekil.business_day(clock_timestamp());
begin
    delete from tekil.unsettled_line u
     where u.line_id = any (array(select x.line_id from tekil.unsettled_line x where x.available_on <= today
                                   order by x.available_on limit 10 * most for update skip locked))
       and not exists (select from tekil.settlement_file f where f.cleared_line is not null and f.state = 'imported' and f.consequences <> 'held')
       and not exists (select from tekil.clearing_payout c where c.is_due);
    return found;
end
$$;
revoke all on function tekil.settle_due_lines from public;
