-- rolling: backfill tekil.debt_change
-- Earlier releases noted at most a debt's payment. The debit that followed its advance names the other causes.
with batch as (
    select * from tekil.debt_change c
     where c.transaction_id > coalesce($1::uuid, '00000000-0000-0000-0000-000000000000') order by c.transaction_id limit 1000),
account as materialized (
    select a.account_id, exists (select from tekil.debt d where d.account_id = a.account_id) as owes,
           (select max(t.posted_at) from tekil.debt_change w join tekil.ledger_transaction t using (transaction_id)
             where w.account_id = a.account_id and w.cause = 'written_off') as written_off_at
      from (select distinct b.account_id from batch b where b.amount_minor > 0) a),
filled as (
    insert into tekil.debt_cause (transaction_id, account_id, amounts, is_written_off)
    select b.transaction_id, b.account_id, k.amounts, w.is_written_off
      from batch b join account a using (account_id) join tekil.ledger_transaction t using (transaction_id)
     cross join lateral (select b.cause = 'reinstated' or (t.posted_at < a.written_off_at) is true as is_written_off) w
      left join lateral (
           select e.transaction_id from tekil.ledger_entry e
            where b.cause = 'incurred' and e.account_id = b.account_id and e.posted_at >= t.posted_at and e.amount_minor < 0
              and e.posted_at < t.posted_at + interval '1 second' order by e.posted_at limit 1) debit on true
     cross join lateral (
           select jsonb_object_agg(x.cause, case b.cause when 'incurred' then b.amount_minor else -b.amount_minor end) as amounts
             from (select b.operation_id
                   union select substring(t.posted_by from '^refund ([0-9a-f-]{36})$')::uuid
                   union select p.withdrawal_id from tekil.withdrawal_posting p where p.transaction_id = debit.transaction_id
                   union select coalesce(p.payment_id, p.withdrawal_id, p.payout_id, md5('line ' || p.line_id)::uuid)
                           from tekil.settlement_posting p where p.transaction_id = debit.transaction_id
                   union select p.operation_id from tekil.ledger_transaction p where p.transaction_id = debit.transaction_id
                   union select coalesce(p.refund_id, c.subject)
                           from tekil.case_booking p join tekil.reconciliation_case c using (case_id)
                          where p.transaction_id = debit.transaction_id) x (cause)
            where x.cause is not null) k
     where b.amount_minor > 0 and (w.is_written_off or a.owes) and k.amounts is not null
    on conflict do nothing)
select (select transaction_id::text from batch order by transaction_id desc limit 1), (select count(*) from batch)
