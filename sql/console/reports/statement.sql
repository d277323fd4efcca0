-- An account's opening balance, its entries of a period and its closing balance. Balances are on the account's normal side.
with account as materialized (
    select a.currency, a.exponent, case a.normal_side when 'credit' then 1 else -1 end as sign
      from console.account a where a.account_id = :account_id::bigint),
line as (
    select 1 as part, null::bigint as posted_us, null::uuid as transaction_id, null::smallint as line,
           console.posted_before(:account_id::bigint,
                                 timestamptz 'epoch' + interval '1 microsecond' * :from_us::bigint) as moved
    union all
    select 2, e.posted_us, e.transaction_id, e.line, e.amount_minor
      from console.account_entry e
     where e.account_id = :account_id::bigint
       and e.posted_at >= timestamptz 'epoch' + interval '1 microsecond' * :from_us::bigint
       and e.posted_at < timestamptz 'epoch' + interval '1 microsecond' * :until_us::bigint
    union all
    select 3, null, null, null, 0),
running as (
    select l.*, sum(l.moved) over (order by l.part, l.posted_us, l.transaction_id, l.line rows unbounded preceding) as balance
      from line l order by l.part, l.posted_us, l.transaction_id, l.line
     limit :limit)
select coalesce(b.recorded_us, r.posted_us), case r.part when 1 then 'opening' when 3 then 'closing' else t.kind end, r.transaction_id::text, t.invoice_id,
       a.currency, a.exponent, case when r.part = 2 and r.moved < 0 then - r.moved end::bigint,
       case when r.part = 2 and r.moved > 0 then r.moved end::bigint, (a.sign * r.balance)::bigint, b.ledger_day
  from running r
 cross join account a
  left join lateral (
       select case when l.kind = 'chargeback' and (select c.amount_minor < 0 from console.posted_correction c where c.transaction_id = l.transaction_id)
                   then 'dispute_won' else l.kind end as kind,
              coalesce((select p.invoice_id from console.payment p where p.operation_id = l.operation_id),
                               (select m.reference from console.movement_posting m where m.transaction_id = l.transaction_id)) as invoice_id
         from console.ledger_entry l where l.transaction_id = r.transaction_id and l.line = r.line offset 0) t on true
  left join lateral (select * from console.backdated_posting x where x.transaction_id = r.transaction_id offset 0) b on true
 order by r.part, r.posted_us, r.transaction_id, r.line
