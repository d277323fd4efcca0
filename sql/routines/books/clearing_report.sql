-- The open items that make up each clearing account's balance.

-- The open items that make up each clearing account's balance. An amount is positive where the provider owes it. The subject is
-- payment/ID, withdrawal/ID, line/ID, case/ID, payout/ID, file/ID or provider/ID; with the provider, currency and kind it identifies the item.
--   charge, refund, dispute   recorded, and not yet in a report        reported            in a report, and not yet in a payout
--   withdrawal                posted, or in a report, but not both
--   unmatched_line            in a report, and not in the ledger       payout              awaited at the bank
--   booking                   posted by operators, and in no report    payout_difference   received short or over, or not yet returned
--   conversion                settled in another currency              unreported_payout   paid out beyond what reports list
--   balance                   an opening balance and later reports     journal             a journal entry whose item has ended otherwise
create or replace view tekil.clearing_item as
select provider_id, currency, kind, subject, reference, amount_minor, since from tekil.plain_clearing_item
union all
select provider_id, currency, kind, subject, reference, amount_minor, since from tekil.other_clearing_item;
grant select on tekil.clearing_item to tekil_engine;

-- The stored items that are current and have no journal entry. These are nearly all, so read them by an index.
create or replace view tekil.plain_clearing_item as
select o.* from tekil.stored_clearing_item o
 where (select true from tekil.clearing_change c where c.operation_id = o.operation_id limit 1) is null
   and o.subject <> all (array(select j.item_subject from tekil.journal_line j where j.item_subject is not null));

create or replace view tekil.stored_clearing_item as
select o.provider_id, o.currency, o.kind,
       case o.kind when 'withdrawal' then 'withdrawal/' else 'payment/' end || o.operation_id as subject,
       o.reference, o.amount_minor, o.since, o.operation_id, o.is_summed
  from tekil.clearing_open_item o;

-- The payments and withdrawals whose items a journal entry has changed.
create or replace view tekil.journaled_operation as
select distinct split_part(j.item_subject, '/', 2)::uuid as operation_id
  from tekil.journal_line j where j.item_subject ~ '^(payment|withdrawal)/';

-- The items that tekil.plain_clearing_item lacks. Their number does not depend on the unreported payments.
create or replace view tekil.other_clearing_item as
select provider_id, currency, case when i.amount_minor is null then 'journal' else i.kind end as kind, subject,
       i.reference, coalesce(i.amount_minor, 0) + coalesce(j.amount_minor, 0) as amount_minor,
       coalesce(i.since, j.since) as since
  from (select o.provider_id, o.currency, o.kind, o.subject, o.reference, o.amount_minor, o.since
          from tekil.journaled_operation n
         cross join lateral (select * from tekil.stored_clearing_item x
                              where x.operation_id = n.operation_id offset 0) o
         where not exists (select from tekil.clearing_change c where c.operation_id = n.operation_id)
        union all
        select * from tekil.live_clearing_items()) i
  full join (select x.provider_id, x.currency, x.item_kind as kind, x.item_subject as subject,
                    sum(x.amount_minor)::bigint as amount_minor, min(x.posted_at) as since
               from tekil.journal_line x where x.item_subject is not null group by 1, 2, 3, 4) j
 using (provider_id, currency, kind, subject)
 where coalesce(i.amount_minor, 0) + coalesce(j.amount_minor, 0) <> 0;

-- The item with this item_id of console.clearing_item, if it is open.
create or replace function tekil.find_clearing_item(item_id text) returns setof tekil.clearing_item
    language sql stable strict rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    select i.*
      from (select p.provider_id, p.currency, p.kind, p.subject, p.reference, p.amount_minor, p.since
              from tekil.plain_clearing_item p where p.operation_id = tekil.uuid_of(split_part(item_id, '/', 2))
            union all
            select * from tekil.other_clearing_item) i
     where concat_ws(':', i.provider_id, i.currency, i.kind, i.subject) = item_id limit 1
$$;

-- The sum of each kind of open item in a clearing account.
create or replace function tekil.clearing_totals(provider bigint, of_currency text)
    returns table (kind text, amount_minor numeric)
    language sql stable rows 5
    set search_path = pg_catalog
    set jit = off
as $$
    select i.kind, sum(i.amount_minor)
      from (select s.provider_id, s.currency, s.kind, s.amount_minor from tekil.clearing_item_sum s
            union all
            select o.provider_id, o.currency, o.kind, -o.amount_minor
              from (select c.operation_id from tekil.clearing_change c union table tekil.journaled_operation) n
             cross join lateral (select * from tekil.clearing_open_item x
                                  where x.operation_id = n.operation_id offset 0) o
             where o.is_summed
            union all
            select p.provider_id, p.currency, p.kind, p.amount_minor from tekil.plain_clearing_item p
             where (select tekil.is_backfilling('sum_open_items')) and p.is_summed is null
            union all
            select o.provider_id, o.currency, o.kind, o.amount_minor from tekil.other_clearing_item o) i
     where i.provider_id = provider and i.currency = of_currency group by i.kind having sum(i.amount_minor) <> 0
$$;

-- The oldest of tekil.plain_clearing_item in each clearing account. Each step of the recursion finds the next account.
create or replace function tekil.oldest_clearing_items() returns setof tekil.clearing_item
    language sql stable rows 5
    set search_path = pg_catalog
    set enable_sort = off
    set jit = off
as $$
    with recursive oldest as (
        (select i.* from tekil.plain_clearing_item i order by i.provider_id, i.currency, i.since limit 1)
        union all
        select n.* from oldest o
         cross join lateral (select i.* from tekil.plain_clearing_item i
                              where (i.provider_id, i.currency) > (o.provider_id, o.currency)
                              order by i.provider_id, i.currency, i.since limit 1) n)
    select provider_id, currency, kind, subject, reference, amount_minor, since from oldest
$$;

-- The open clearing items that are not stored: those of payments that have just changed, of lines and bookings without a payment, of
-- payouts, and of reports. It reads one row of each file and payout, and no settled payment or line.
-- Few reports say which payout pays a line, so payouts are taken to pay the oldest reports first.
create or replace function tekil.live_clearing_items()
    returns table (provider_id bigint, currency text, kind text, subject text, reference text, amount_minor bigint, since timestamptz)
    language sql stable security definer rows 100
    set search_path = pg_catalog
    set jit = off
as $$
    with providers as materialized (
        select v.provider_id, v.kind, tekil.pays_only_tokens(v.provider_id) as pays_only_tokens from tekil.provider v
         where tekil.uses_clearing(v.provider_id) or exists (select from tekil.clearing_file f where f.provider_id = v.provider_id)),
    payouts as materialized (
        select p.provider_id, p.currency, p.payout_id, coalesce(p.names[1], p.merchant_no) as reference, p.written_off_minor,
               least(p.pays_on::timestamptz, f.imported_at) as since, coalesce(c.posted_minor, 0) as posted_minor,
               case when exists (select from tekil.payout_failure x where x.payout_id = p.payout_id) or tekil.is_withdrawal(p) then 0
                    when v.kind <> 'generic' or c.is_whole or v.pays_only_tokens and c.is_due is not false then p.amount_minor
                    else coalesce(c.claimed_minor, 0) end as claimed_minor, coalesce(c.rounding_minor, 0) as rounding_minor
          from providers v
          join tekil.payout p using (provider_id)
          join tekil.settlement_file f on f.file_id = p.file_id and f.consequences <> 'held'
          left join tekil.clearing_payout c using (payout_id)),
    unpaid as materialized (
        select x.provider_id, x.currency, sum(x.amount_minor) as amount_minor, max(x.since) as since
          from (select f.provider_id, f.currency, f.net_minor as amount_minor, null::timestamptz as since from tekil.clearing_file f
                union all select p.provider_id, p.currency, -p.claimed_minor - p.rounding_minor, p.since from payouts p
                union all select j.provider_id, j.currency, j.amount_minor, j.posted_at from tekil.journal_line j where j.item_subject is null) x
         group by x.provider_id, x.currency having sum(x.amount_minor) <> 0),
    -- From the newest report back, until they cover what is unpaid.
    newest as (
        select u.provider_id, u.currency, f.file_id, f.net_minor,
               u.amount_minor - sum(f.net_minor) over (partition by u.provider_id, u.currency order by f.file_id desc) + f.net_minor as rest_minor,
               sign(u.amount_minor) as direction
          from unpaid u join tekil.clearing_file f using (provider_id, currency) where f.net_minor <> 0),
    covering as materialized (
        select n.*, max(n.file_id) filter (where (n.net_minor - n.rest_minor) * n.direction >= 0)
                        over (partition by n.provider_id, n.currency) as oldest_id
          from newest n),
    nameless as (
        select l.provider_id, l.currency, l.line_id, null::bigint as case_id, -l.amount_minor as amount_minor,
               false as is_booking, l.file_id, l.provider_ref
          from tekil.stray_claim l join providers v using (provider_id)
        union all
        select b.provider_id, b.currency, coalesce(b.line_id, k.line_id), b.case_id, b.amount_minor, true, null, coalesce(l.provider_ref, b.reference)
          from tekil.case_booking b join tekil.reconciliation_case k using (case_id)
          left join tekil.settlement_line l on l.line_id = coalesce(b.line_id, k.line_id)
         where b.operation_id is null and b.movement not like 'withdrawal %')
    select i.provider_id, i.currency, i.kind, 'payment/' || i.operation_id, i.reference, i.amount_minor, i.since
      from tekil.payment_clearing_items(array(select c.operation_id from tekil.clearing_change c)) i
    union all
    select i.provider_id, i.currency, i.kind, 'withdrawal/' || i.operation_id, i.reference, i.amount_minor, i.since
      from tekil.withdrawal_clearing_items(array(select c.operation_id from tekil.clearing_change c)) i
    union all
    select g.provider_id, g.currency, case when g.is_booking then 'booking' else 'unmatched_line' end,
           coalesce('line/' || g.line_id, 'case/' || g.case_id),
           coalesce(g.provider_ref, (select l.merchant_ref from tekil.settlement_line l where l.line_id = g.line_id)), g.amount_minor,
           coalesce((select f.imported_at from tekil.settlement_file f where f.file_id = g.file_id),
                    (select k.opened_at from tekil.reconciliation_case k where k.case_id = g.case_id))
      from (select n.provider_id, n.currency, n.provider_ref, min(n.line_id) as line_id, min(n.case_id) as case_id, min(n.file_id) as file_id,
                   bool_or(n.is_booking) as is_booking, sum(n.amount_minor)::bigint as amount_minor
              from nameless n
             group by n.provider_id, n.currency, n.provider_ref, coalesce(n.provider_ref, 'line ' || n.line_id, 'case ' || n.case_id)) g
     where g.amount_minor <> 0
    union all
    select p.provider_id, p.currency,
           case when p.claimed_minor = 0 and p.posted_minor = 0 then 'booking'
                when p.posted_minor <> 0 or p.written_off_minor <> 0 then 'payout_difference' else 'payout' end,
           'payout/' || p.payout_id, p.reference, p.claimed_minor - p.posted_minor - p.written_off_minor, p.since
      from payouts p where p.claimed_minor <> p.posted_minor + p.written_off_minor
    union all
    select c.provider_id, c.currency, 'reported', 'file/' || c.file_id, f.name,
           case when c.file_id = c.oldest_id then c.rest_minor else c.net_minor end::bigint, f.imported_at
      from covering c join tekil.settlement_file f using (file_id) where c.file_id >= c.oldest_id
    union all
    select u.provider_id, u.currency,
           case when u.amount_minor * (select sum(j.amount_minor) from tekil.journal_line j
                                        where (j.provider_id, j.currency) = (u.provider_id, u.currency) and j.item_subject is null) > 0
                then 'balance' else 'unreported_payout' end,
           'provider/' || u.provider_id, null, u.amount_minor::bigint, u.since
      from unpaid u where not exists (select from covering c where (c.provider_id, c.currency) = (u.provider_id, u.currency) and c.oldest_id is not null)
$$;
grant execute on function tekil.live_clearing_items() to tekil_engine;

-- Each clearing account's balance is the sum of its open items, and each stored sum is right. A row names a problem.
create or replace function tekil.verify_clearing(start timestamptz) returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select 'clearing account of ' || v.name || ' in ' || x.currency,
           'has a balance of ' || sum(x.balance_minor) || ', but open items of ' || sum(x.items_minor)
      from (select a.provider_id, a.currency, b.available_minor + b.reserved_minor as balance_minor, 0 as items_minor
              from tekil.account a join tekil.account_balance b using (account_id) where a.kind = 'system' and a.purpose = 'clearing'
            union all
            select i.provider_id, i.currency, 0, i.amount_minor from tekil.clearing_item i) x
      join tekil.provider v using (provider_id)
     group by v.name, x.currency having sum(x.balance_minor) <> sum(x.items_minor)
    union all select * from tekil.wrong_clearing_sums()
    union all select * from tekil.wrong_clearing_quarters()
    union all select * from tekil.verify_payout_groups(array(
        select f.file_id from tekil.settlement_file f where f.imported_at >= start))
$$;
grant execute on function tekil.verify_clearing(timestamptz) to tekil_engine;

create or replace function tekil.verify_clearing() returns table (subject text, problem text)
    language sql stable
as $$ select * from tekil.verify_clearing('-infinity') $$;
grant execute on function tekil.verify_clearing() to tekil_engine;
