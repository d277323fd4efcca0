-- Refunds, write-offs, adjustments and chargebacks that were posted in a period.
select coalesce(b.recorded_us, c.posted_us), case when c.kind = 'chargeback' and c.amount_minor < 0 then 'dispute_won' else c.kind end, c.transaction_id::text,
       coalesce(c.invoice_id, (select m.reference from console.movement_posting m where m.transaction_id = c.transaction_id)), c.case_id, c.currency, c.exponent,
       case when c.kind in ('reversal', 'refund_failure') then c.amount_minor end, case when c.kind = 'write_off' then c.amount_minor end,
       c.reason_code, c.requested_by, c.approved_by,
       case when c.kind in ('adjustment', 'chargeback') then -c.amount_minor end, c.case_kind, b.ledger_day
  from console.posted_correction c
  left join lateral (select * from console.backdated_posting x where x.transaction_id = c.transaction_id offset 0) b on true
 where c.posted_at >= timestamptz 'epoch' + interval '1 microsecond' * :from_us::bigint
   and c.posted_at < timestamptz 'epoch' + interval '1 microsecond' * :until_us::bigint
 order by c.posted_at, c.transaction_id
 limit :limit
