-- A page of an account's entries by (posted_at, transaction_id, line), each with the balance after it.
-- The balance is counted back from what stands on the account now, all in this statement's one snapshot, so it is exact
-- whenever an entry was committed: what stands there, less what was posted after the page, less what the page has above
-- the entry. The first page costs its own rows; one further down also a sum over all entries above it (about 0.4 s a
-- million), and needs no checkpoint that could be older than a late commit. Sums of bigint are numeric.
-- What an entry belongs to is looked up for each row of the page: joined, the planner would read the whole ledger.
with page as materialized (
    select e.* from console.account_entry e
     where e.account_id = :account_id::bigint
{{where}}
{{after}}
{{order}}
     limit :limit),
newest as (
    select e.posted_at, e.transaction_id, e.line from page e
     order by e.posted_at desc, e.transaction_id desc, e.line desc limit 1),
above as materialized (
    select coalesce(sum(x.amount_minor), 0) as moved
      from newest n join console.account_entry x
        on x.account_id = :account_id::bigint
       and (x.posted_at, x.transaction_id, x.line) > (n.posted_at, n.transaction_id, n.line))
select e.transaction_id::text, e.line, e.posted_us,
       case when o.kind = 'chargeback' and (select c.amount_minor < 0 from console.posted_correction c where c.transaction_id = e.transaction_id)
                   then 'dispute_won'
            when o.kind = 'charge' and a.kind = 'customer' and e.amount_minor > 0 then 'top_up' else o.kind end as entry_kind,
       coalesce(o.operation_id, (select t.kind || '/' || t.movement_id from console.movement_posting t where t.transaction_id = e.transaction_id))
           as record,
       e.amount_minor, a.currency, a.exponent,
       (a.posted_minor - case a.normal_side when 'credit' then 1 else -1 end
           * (m.moved + coalesce(sum(e.amount_minor) over (order by e.posted_at desc, e.transaction_id desc, e.line desc
                                     rows between unbounded preceding and 1 preceding), 0)))::bigint as balance_minor,
       o.accounts, o.account_id, o.owner_name,
       coalesce((select p.invoice_id from console.payment p where p.operation_id = o.operation_id::uuid),
                (select t.reference from console.movement_posting t where t.transaction_id = e.transaction_id)) as reference,
       case when o.kind = 'reversal' then (
           select 'refund/' || r.operation_id from console.balance_reservation r where r.operation_id = e.transaction_id and r.holder = 'refund')
       end as refund,
       other.kind, other.purpose, other.provider, coalesce(b.recorded_us, e.posted_us) as recorded_us, b.ledger_day
  from page e
  cross join above m
  cross join (select b.* from console.account b where b.account_id = :account_id::bigint offset 0) a
  cross join lateral (
       select min(l.kind) as kind, min(l.operation_id::text) as operation_id,
              count(distinct l.account_id) filter (where l.account_id <> e.account_id) as accounts,
              min(l.account_id) filter (where l.account_id <> e.account_id) as account_id,
              min(l.owner_name) filter (where l.account_id <> e.account_id) as owner_name
         from console.ledger_entry l where l.transaction_id = e.transaction_id) o
  left join lateral (select x.kind, x.purpose, x.provider from console.account x where x.account_id = o.account_id offset 0) other on true
  left join lateral (select * from console.backdated_posting x where x.transaction_id = e.transaction_id offset 0) b on true
{{order}}
--@ where until
       and e.posted_at < timestamptz 'epoch' + interval '1 microsecond' * :until_us::bigint
--@ after older
       and (e.posted_at, e.transaction_id, e.line)
         < (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid, :cursor_line::smallint)
--@ after older_or_same
       and (e.posted_at, e.transaction_id, e.line)
        <= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid, :cursor_line::smallint)
--@ after newer
       and (e.posted_at, e.transaction_id, e.line)
         > (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid, :cursor_line::smallint)
--@ after newer_or_same
       and (e.posted_at, e.transaction_id, e.line)
        >= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::uuid, :cursor_line::smallint)
--@ order newest
 order by e.posted_at desc, e.transaction_id desc, e.line desc
--@ order oldest
 order by e.posted_at, e.transaction_id, e.line
