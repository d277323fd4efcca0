-- The bank reconciliation: what the statements list for some days, against the ledger's bank accounts on those days.
--
-- Every statement line and every entry of a bank account is counted once, with the payout or withdrawal that it belongs
-- to. So the rows whose two sides differ explain the whole difference. It reads only those days.

-- One row for each subject. `kind` is one of:
--   payout, withdrawal   matched lines, and the postings for them
--   suggested            a line that is suggested for a payout
--   unmatched            any other line, such as rent
--   journal, financing, void   a posting without a line
-- `subject` is payout/ID, withdrawal/ID, suggestion/ID, file/ID or null.
create or replace function tekil.bank_reconciliation(first_day date, last_day date)
    returns table (currency text, kind text, day date, reference text, subject text, statement_minor numeric,
                   posted_minor numeric)
    language plpgsql stable rows 20
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set enable_hashjoin = on
    set jit = off
as $$
#variable_conflict use_column
declare
    since constant timestamptz := tekil.day_begins(first_day);
    until constant timestamptz := tekil.day_begins(last_day + 1);
begin
    return query
    with line as materialized (select * from tekil.statement_lines(first_day, last_day)),
    entry as materialized (
        select e.currency, -e.amount_minor as amount_minor, t.transaction_id, t.kind, t.description, s.payout_id,
               s.withdrawal_id, coalesce(s.source_date, tekil.business_day(e.posted_at)) as day,
               t.kind = 'void' or exists (select from tekil.voided_posting v
                                           where v.transaction_id = t.transaction_id offset 0) as is_voided
          from tekil.account a
         cross join lateral (select * from tekil.ledger_entry x
                              where x.account_id = a.account_id and x.posted_at >= since and x.posted_at < until
                             offset 0) e
         cross join lateral (select * from tekil.ledger_transaction x
                              where x.transaction_id = e.transaction_id offset 0) t
          left join lateral (select * from tekil.settlement_posting x
                              where x.transaction_id = e.transaction_id offset 0) s on true
         where a.kind = 'system' and a.purpose in ('bank', 'merchant_bank')),
    side (currency, kind, key, payout_id, withdrawal_id, line_id, description, day, statement_minor, posted_minor) as (
        select l.currency,
               case when l.arrival_id is not null then 'payout' when l.withdrawal_id is not null then 'withdrawal'
                    else 'unmatched' end,
               coalesce(p.id::text, l.withdrawal_id::text, l.line_id::text), p.id, l.withdrawal_id, l.line_id, null,
               l.came_on, l.amount_minor, 0::bigint
          from line l cross join lateral tekil.first_payout(l.arrival_id) p (id)
        union all
        select e.currency, 'void', '', null, null, null, null, e.day, 0, e.amount_minor from entry e where e.is_voided
        union all
        select e.currency,
               case when p.id is not null then 'payout' when e.withdrawal_id is not null then 'withdrawal'
                    else e.kind end,
               coalesce(p.id, e.withdrawal_id, e.transaction_id)::text, p.id, e.withdrawal_id, null, e.description,
               e.day, 0, e.amount_minor
          from entry e
         cross join lateral (select coalesce((select tekil.first_payout(r.arrival_id) from tekil.payout_arrival r
                                               where r.payout_id = e.payout_id order by r.part limit 1),
                                             e.payout_id) as id offset 0) p
         where not e.is_voided),
    summed as (
        select s.currency, s.kind, s.payout_id, s.withdrawal_id, min(s.line_id) as line_id, max(s.day) as day,
               min(s.description) as description, sum(s.statement_minor) as statement_minor,
               sum(s.posted_minor) as posted_minor
          from side s group by s.currency, s.kind, s.key, s.payout_id, s.withdrawal_id)
    select s.currency::text, case when g.proposal_id is null then s.kind else 'suggested' end, s.day,
           coalesce((select coalesce(p.names[1], p.merchant_no) from tekil.payout p where p.payout_id = s.payout_id),
                    (select w.reference from tekil.withdrawal w where w.withdrawal_id = s.withdrawal_id),
                    l.other_refs ->> 'bank', l.provider_ref, l.merchant_ref, s.description),
           coalesce('payout/' || s.payout_id, 'withdrawal/' || s.withdrawal_id, 'suggestion/' || g.proposal_id,
                    'file/' || l.file_id),
           s.statement_minor, s.posted_minor
      from summed s
      left join lateral (select * from tekil.settlement_line_all x where x.line_id = s.line_id offset 0) l on true
      left join lateral (select * from tekil.deposit_suggestion x
                          where s.kind = 'unmatched' and x.line_id = s.line_id order by x.proposal_id limit 1) g on true
     where s.statement_minor <> 0 or s.posted_minor <> 0;
end
$$;

-- The booked lines of the statements for these days. A line that several statements list is returned once.
create or replace function tekil.statement_lines(first_day date, last_day date)
    returns table (line_id bigint, currency text, amount_minor bigint, came_on date, arrival_id uuid,
                   withdrawal_id uuid)
    language sql stable rows 20
    set search_path = pg_catalog
    set jit = off
as $$
    select d.line_id, d.currency, d.amount_minor, d.came_on, c.arrival_id, d.withdrawal_id
      from tekil.deposit d
     cross join lateral (
         select o.line_id, a.arrival_id from tekil.deposit o left join tekil.deposit_arrival a using (line_id)
          where o.name = d.name and o.place = d.place
          order by a.arrival_id is null and o.withdrawal_id is null, not o.is_counted, o.line_id limit 1) c
     where d.came_on between first_day and last_day and d.place > 0 and c.line_id = d.line_id
$$;

-- The payout that stands for all those of one match.
create or replace function tekil.first_payout(arrival uuid) returns uuid
    language plpgsql stable strict
    set search_path = pg_catalog
as $$
begin
    return (select a.payout_id from tekil.payout_arrival a where a.arrival_id = arrival limit 1);
end
$$;

-- The suggestions that operators can still confirm for a bank line.
create or replace view tekil.deposit_suggestion as
select p.proposal_id, p.line_id, p.payouts
  from tekil.settlement_proposal p
 where p.payouts is not null and p.outcome is null
   and not exists (select from tekil.payout_standing s
                    where s.payout_id = any (p.payouts) and s.outcome <> 'payout_not_arrived' and not s.awaits_debit);

-- The statements' matched lines of these days, against what is posted for them on any day. The two are equal once the
-- engine has posted everything. Payouts of files from before schema 118 were not posted whole, and are left out.
create or replace function tekil.bank_comparison(first_day date, last_day date)
    returns table (currency text, matched_minor numeric, posted_minor numeric)
    language sql stable rows 2
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
    select x.currency, sum(x.matched), sum(x.posted)
      from (select p.currency, a.amount_minor, 0
              from tekil.payout p join tekil.settlement_file f using (file_id) cross join lateral tekil.arrival_days(p.payout_id) a
             where f.is_posted_whole and a.day between first_day and last_day
               and p.payout_id in (select r.payout_id from tekil.deposit d join tekil.deposit_arrival n using (line_id)
                                     join tekil.payout_arrival r using (arrival_id) where d.came_on between first_day and last_day)
            union all
            select d.currency, d.amount_minor, 0 from tekil.deposit d join tekil.settlement_file f using (file_id)
             where d.withdrawal_id is not null and d.place > 0 and d.came_on between first_day and last_day
               and (f.is_posted_whole or exists (select from tekil.settlement_posting s where s.withdrawal_id = d.withdrawal_id))
             group by d.withdrawal_id, d.currency, d.amount_minor
            union all
            select e.currency, 0, -e.amount_minor from tekil.posted_leg s join tekil.ledger_entry e on e.transaction_id = s.transaction_id and e.line = 1
             where s.debit in ('bank', 'merchant_bank') and s.source_date between first_day and last_day
               and (s.withdrawal_id is not null
                    or (select f.is_posted_whole from tekil.payout p join tekil.settlement_file f using (file_id) where p.payout_id = s.payout_id))
           ) x (currency, matched, posted)
     group by x.currency
$$;
