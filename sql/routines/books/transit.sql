-- A payout is in transit from the day on which its provider sends it until the ledger has its deposit. A closed day
-- counts only the files and voids from before its close, as its entries do, so its figure never changes.

-- The payouts in transit at the end of a day. A negative amount is a debit that the bank has not shown yet.
create or replace function tekil.payouts_in_transit(of_day date) returns setof tekil.day_transit
    language plpgsql stable rows 5
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    summed constant date := (select p.summed_day from tekil.figure_progress p where p.only_row);
    base constant tekil.closed_day := (
        select d from tekil.closed_day d where d.day <= least(of_day, summed) order by d.day desc limit 1);
    until constant timestamptz := tekil.day_begins(of_day + 1);
    known_until constant timestamptz := coalesce(
        (select d.closed_at from tekil.closed_day d where d.day >= of_day order by d.day limit 1), 'infinity');
    result tekil.day_transit; -- a column that a later release adds stays null
begin
    if base.day = of_day then
        return query select * from tekil.day_transit t where t.day = of_day;
        return;
    end if;
    for result in
        select of_day, p.payout_id, p.provider_id, c.merchant_id, coalesce(p.names[1], p.merchant_no), s.sent_on,
               p.pays_on, m.amount_minor, p.currency
          from tekil.payouts_changed_since(base) n (payout_id)
         cross join lateral (select * from tekil.payout x where x.payout_id = n.payout_id offset 0) p
          left join lateral (select * from tekil.clearing_payout x where x.payout_id = p.payout_id offset 0) c on true
         cross join lateral (select least(p.pays_on, tekil.day_of_line(p.line_id)) as sent_on offset 0) s
         cross join lateral tekil.amount_in_transit(p.payout_id, s.sent_on, of_day, until, known_until) m (amount_minor)
         where m.amount_minor <> 0
    loop
        return next result;
    end loop;
end
$$;

-- What is in transit of one payout at `until`, the end of a day: what was sent, less its deposits and write-offs.
-- A write-off counts only as far as money was still in transit. It can be more, because payments from accounts never
-- pass the clearing account.
create or replace function tekil.amount_in_transit(payout uuid, sent_on date, of_day date, until timestamptz,
    known_until timestamptz) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    posted constant record := tekil.payout_posted_before(payout, until, known_until);
    remaining bigint;
begin
    if sent_on > of_day and posted.deposited_minor = 0 and posted.written_off_minor = 0 then
        return 0;
    end if;
    remaining := tekil.payout_sent(payout, of_day, known_until) - posted.deposited_minor;
    if remaining > 0 then
        return greatest(remaining - greatest(posted.written_off_minor, 0), 0);
    end if;
    return least(remaining - least(posted.written_off_minor, 0), 0); -- a surplus is written off with the other sign
end
$$;

-- The payouts that can be in transit after a summed day, or all of them without one.
create or replace function tekil.payouts_changed_since(base tekil.closed_day) returns setof uuid
    language sql stable rows 10
as $$
    select t.payout_id from tekil.day_transit t where t.day = base.day
    union
    select p.payout_id from tekil.payout p where p.pays_on > coalesce(base.day, '-infinity')
    union
    select p.payout_id from tekil.payout p where p.next_at is not null
    union
    select s.payout_id from tekil.settlement_posting s
     where s.debit in ('bank', 'merchant_bank') and s.source_date > base.day and s.payout_id is not null
    union
    select p.payout_id from tekil.settlement_file f
     cross join lateral (select x.payout_id from tekil.payout x where x.file_id = f.file_id
                         union all
                         select x.payout_id from tekil.payout_change x where x.file_id = f.file_id
                         union all
                         select x.payout_id from tekil.payout_failure x where x.file_id = f.file_id offset 0) p
     where f.imported_at >= base.ends_at
$$;

-- How much of a payout the provider had sent from its clearing account by the end of a day, according to the files
-- from before `known_until`. A payout that has failed by then is back at the provider.
create or replace function tekil.payout_sent(payout uuid, of_day date, known_until timestamptz) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (
        select case when f.consequences = 'held' or f.imported_at >= known_until or tekil.is_withdrawal(p) then 0
                    when exists (select from tekil.payout_failure x join tekil.settlement_file o using (file_id)
                                  where x.payout_id = payout and o.imported_at < known_until
                                    and coalesce(tekil.day_of_line(x.line_id),
                                                 tekil.business_day(o.imported_at)) <= of_day)
                        then 0
                    when v.kind <> 'generic' or c.is_whole
                         or c.is_due is not false and tekil.pays_only_tokens(v.provider_id)
                        then p.amount_minor - (select coalesce(sum(h.amount_minor), 0)::bigint
                                                 from tekil.payout_change h
                                                 join tekil.settlement_file o using (file_id)
                                                where h.payout_id = payout and o.imported_at >= known_until)
                    else coalesce(c.claimed_minor, 0) end
          from tekil.payout p
          join tekil.provider v on v.provider_id = p.provider_id
          join tekil.settlement_file f on f.file_id = p.file_id
          left join tekil.clearing_payout c on c.payout_id = p.payout_id
         where p.payout_id = payout);
end
$$;

-- What the deposits and write-offs of a payout have credited to clearing before an instant. Deposits are found by
-- their ids, because those of earlier releases have no row in tekil.settlement_posting.
create or replace function tekil.payout_posted_before(payout uuid, until timestamptz, known_until timestamptz,
    out deposited_minor bigint, out written_off_minor bigint)
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    select coalesce(sum(e.amount_minor) filter (where not t.is_write_off), 0),
           coalesce(sum(e.amount_minor) filter (where t.is_write_off), 0)
      into deposited_minor, written_off_minor
      from (select tekil.clearing_id('payout', payout || ' ' || n), false
              from tekil.clearing_payout c, generate_series(1, c.postings) n where c.payout_id = payout
            union all
            select md5('write-off ' || k.case_id)::uuid, true from tekil.reconciliation_case k
             where k.subject = payout and k.operation_id is null) t (transaction_id, is_write_off)
     cross join lateral (select * from tekil.ledger_entry x where x.transaction_id = t.transaction_id offset 0) e
     where e.posted_at < until
       and (select a.purpose from tekil.account a where a.account_id = e.account_id) = 'clearing'
       and (select r.ended_at < known_until
              from tekil.voided_posting v join tekil.action_request r using (request_id)
             where v.transaction_id = t.transaction_id) is not true;
end
$$;
