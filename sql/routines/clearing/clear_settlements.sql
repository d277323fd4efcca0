-- needs: clearing/note_posting_failure clearing/lines/clear_file clearing/lines/release_reserves clearing/payouts/clear_payout clearing/report/refresh_clearing_items unsettled/settle_due_lines debts/review_debt
-- One batch of the postings that return a clearing account to zero: first the lines of applied files, then the payouts, whose share
-- depends on those lines. With nothing to post, it does what has come due and refreshes the clearing report. Returns whether more is due.
-- A failed batch delays only its provider. It runs as the owner, so an engine cannot choose what is posted.
create or replace function tekil.clear_settlements(instance uuid, most int) returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    posted_by constant text := 'engine ' || instance;
    delayed constant bigint[] := array(select x.provider_id from tekil.failed_posting x where x.retry_at > now());
    file tekil.settlement_file;
    due tekil.clearing_payout;
    provider bigint;
begin
    -- A shared provider's lines have an owner only once they are judged.
    select * into file from tekil.settlement_file f
     where f.cleared_line is not null and f.state = 'imported' and f.consequences <> 'held' and f.provider_id <> all (delayed)
       and not ((select v.expects_other_traffic from tekil.provider v where v.provider_id = f.provider_id)
                and exists (select from tekil.settlement_consequence c
                             where c.file_id = f.file_id and c.state = 'pending' and c.line_id is not null and c.tries = 0))
     order by f.file_id limit 1 for no key update skip locked;
    if not found then
        select c.* into due from tekil.clearing_payout c join tekil.payout p using (payout_id)
         where c.is_due and not exists (select from tekil.settlement_file f where f.provider_id = p.provider_id and f.cleared_line is not null
                                           and f.state = 'imported' and f.consequences <> 'held')
           and p.provider_id <> all (delayed)
         order by p.pays_on, p.payout_id limit 1 for no key update of c skip locked;
    end if;
    if not found then
        if tekil.release_reserves(most, posted_by) or tekil.settle_due_lines(most) then
            return true;
        end if;
        perform tekil.review_debt(d.account_id, null)
           from (select * from tekil.debt x where x.case_due_at <= now() limit 1 for update skip locked) d;
        return found or tekil.refresh_clearing_items(most);
    end if;
    -- One engine posts for a provider at a time, and not during a step of the ledger check: see tekil.post_dated.
    provider := coalesce(file.provider_id, (select p.provider_id from tekil.payout p where p.payout_id = due.payout_id));
    if not pg_try_advisory_xact_lock('tekil.settlement_posting'::regclass::oid::int, provider::int)
       or not exists (select from tekil.books_turn for share skip locked) then
        perform pg_sleep(0.02);
        return true;
    end if;
    begin
        if due.payout_id is null then
            perform tekil.clear_file(file, most, posted_by);
        else
            perform tekil.clear_payout(due, posted_by);
        end if;
        delete from tekil.posting_failure x
         where x.provider_id = provider and coalesce(x.payout_id = due.payout_id, x.payout_id is null and x.file_id = file.file_id);
    exception when transaction_rollback or lock_not_available then
        raise; -- the engine retries a conflict
    when query_canceled or others then
        perform tekil.note_posting_failure(provider, coalesce(file.file_id, (select p.file_id from tekil.payout p where p.payout_id = due.payout_id)),
                                           due.payout_id, sqlerrm);
    end;
    return true;
end
$$;
revoke all on function tekil.clear_settlements from public;
grant execute on function tekil.clear_settlements to tekil_engine;
