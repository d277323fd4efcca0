-- A provider's clearing account holds what it owes. Its reports and the bank's statements post it back to zero.

-- One batch of the postings that return a clearing account to zero: first the lines of applied files, then the payouts, whose share
-- depends on those lines. With nothing to post, it does what has come due and refreshes the clearing report. Returns whether more is due.
-- A long queue of changed payments comes before everything else, because each reader of the report recomputes them.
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
    if exists (select from tekil.clearing_change offset most / 32) and tekil.refresh_clearing_items(most) then
        return true;
    end if;
    if tekil.settle_due_lines(most) then -- it waits only for their own provider's postings
        return true;
    end if;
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
           and p.provider_id <> all (delayed) and not (select tekil.is_backfilling('sum_clearing_lines'))
         order by p.pays_on, p.payout_id limit 1 for no key update of c skip locked;
    end if;
    if not found then
        if tekil.release_reserves(most, posted_by) then
            return true;
        end if;
        perform tekil.review_debt(d.account_id, null)
           from (select * from tekil.debt x where x.case_due_at <= now() limit 1 for update skip locked) d;
        return found or tekil.refresh_clearing_items(most);
    end if;
    -- One engine posts for a provider at a time, and not during a step of the ledger check: see tekil.note_backdated.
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
grant execute on function tekil.clear_settlements to tekil_engine;

-- Whether a provider's reports pass through a clearing account. Those of a provider that has only charged accounts do not.
create or replace function tekil.uses_clearing(provider bigint) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select k.funds = 'token' or v.expects_other_traffic
           or exists (select from tekil.account a where a.kind = 'system' and a.purpose = 'clearing' and a.provider_id = provider)
      from tekil.provider v join tekil.provider_kind k using (kind) where v.provider_id = provider
$$;

-- The id of the transaction that posts a fee, a chargeback or a part of a payout. The same id cannot be posted twice.
create or replace function tekil.clearing_id(kind text, subject text) returns uuid
    language sql immutable parallel safe
    return md5('clearing ' || kind || ' ' || subject)::uuid;
grant execute on function tekil.clearing_id(text, text) to tekil_engine;

-- Posts the bank entries of these withdrawals. A debit shows that the bank account paid it, so its report's line no longer lowers the
-- provider's payouts; a credit is then its return. A credit alone is its arrival in that bank account.
create or replace function tekil.post_bank_entries(ids uuid[], posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    late tekil.withdrawal;
begin
    -- The statement may have shown the debit of a Failed withdrawal before operators booked it as paid.
    for late in select * from tekil.withdrawal w where w.withdrawal_id = any (ids) and w.status = 'Failed' loop
        continue when tekil.withdrawn_minor(late.withdrawal_id) <= 0
                   or exists (select from tekil.deposit o where o.withdrawal_id = late.withdrawal_id)
                   or exists (select from tekil.settlement_line l where l.withdrawal_id = late.withdrawal_id and l.kind = 'payout');
        update tekil.deposit d set withdrawal_id = late.withdrawal_id
         where d.line_id = (select min(e.line_id) from tekil.open_debit e
                             where (e.currency, e.amount_minor) = (late.currency, -late.amount_minor)
                               and tekil.names_in_deposit(e.line_id, array[late.withdrawal_id::text, late.provider_reference]));
    end loop;
    ids := array(select d.withdrawal_id from tekil.deposit d where d.withdrawal_id = any (ids) and d.place > 0
                 union select p.withdrawal_id from tekil.settlement_posting p where p.withdrawal_id = any (ids));
    if cardinality(ids) = 0 then
        return;
    end if;
    -- The statement may have shown the return before the provider did.
    update tekil.deposit d set withdrawal_id = w.withdrawal_id from tekil.withdrawal w
     where w.withdrawal_id = any (ids) and w.returned_at is not null
       and not exists (select from tekil.deposit o where o.withdrawal_id = w.withdrawal_id and o.amount_minor > 0)
       and d.line_id = (select min(e.line_id) from tekil.open_deposit e
                         where (e.currency, e.amount_minor) = (w.currency, w.amount_minor)
                           and tekil.names_in_deposit(e.line_id, array[w.withdrawal_id::text, w.provider_reference]));
    perform tekil.post_settlement(g.provider_id, tekil.missing_legs(g.wanted, array(select p.leg from tekil.posted_leg p where p.withdrawal_id = any (g.ids))),
                                  posted_by)
       from (select w.provider_id, array_agg(w.withdrawal_id) as ids,
                    array_agg(tekil.leg(case when d.has_debit then 'bank_entry' else 'other_payout' end,
                                        case when v.payout_merchant_id is null then 'bank' else 'merchant_bank' end,
                                        case when d.has_debit then 'clearing' else 'paid_out' end, d.amount_minor, w.currency, d.came_on, w.merchant_id,
                                        line_id => d.line_id, withdrawal_id => w.withdrawal_id)) as wanted
               from tekil.withdrawal w join tekil.provider v using (provider_id)
               left join lateral (select distinct on (x.amount_minor) x.*, min(x.amount_minor) over () < 0 as has_debit from tekil.deposit x
                                   where x.withdrawal_id = w.withdrawal_id and x.place > 0 order by x.amount_minor, x.line_id) d on true
              where w.withdrawal_id = any (ids) group by w.provider_id order by w.provider_id) g;
    update tekil.clearing_line c set added_minor = n.added_minor
      from (select l.line_id, case when row_number() over (partition by l.withdrawal_id, l.is_return order by l.line_id) = 1 and exists (
                       select from tekil.posted_leg p where p.withdrawal_id = l.withdrawal_id and p.part = 'bank_entry')
                   then -x.claimed_minor else 0 end as added_minor
              from tekil.withdrawal_line l join tekil.clearing_line x using (line_id)
             where l.withdrawal_id = any (ids) and x.claimed_minor <> 0
               and (select y.kind from tekil.settlement_line y where y.line_id = l.line_id) <> 'payout') n
     where c.line_id = n.line_id and c.added_minor <> n.added_minor;
end
$$;

-- Delays a provider's postings by a second, doubled at each further failure, up to a minute.
create or replace function tekil.note_posting_failure(provider bigint, file bigint, payout uuid, message text) returns void
    language sql
    set search_path = pg_catalog
as $$
    delete from tekil.posting_failure x
     where x.provider_id = provider and not exists (select from tekil.failed_posting o where o.provider_id = provider);
    insert into tekil.posting_failure as x (provider_id, file_id, payout_id, error, retry_at)
    values (provider, file, payout, left(message, 200), clock_timestamp() + interval '1 second')
    on conflict (provider_id) do update
       set file_id = file, payout_id = payout, error = excluded.error, tries = x.tries + 1,
           retry_at = clock_timestamp() + make_interval(secs => least(2 ^ least(x.tries, 6), 60));
$$;

-- The posting failures that still apply. One ends when its file or payout is posted or voided.
create or replace view tekil.failed_posting as
select x.provider_id, x.error, x.tries, x.since, x.retry_at, f.name as file_name
  from tekil.posting_failure x join tekil.settlement_file f using (file_id)
 where case when x.payout_id is null then f.state = 'imported' and f.cleared_line is not null
            else (select c.is_due from tekil.clearing_payout c where c.payout_id = x.payout_id) end;
