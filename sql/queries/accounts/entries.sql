-- A page of an account's entries as JSON with their cursors, newest first, after the entry ($3, $4). No row: the account is not
-- this merchant's, or the cursor is not the account's. An empty page is one row of nulls.
select e.body, e.cursor
  from tekil.usable_account g
  join tekil.account a on a.account_id = g.account_id
  join tekil.currency c on c.code = a.currency
  left join tekil.ledger_entry s on s.transaction_id = $3::uuid and s.line = $4::smallint and s.account_id = a.account_id
  left join lateral (
       select '{"transactionId":"' || x.transaction_id || '","kind":"' || t.kind
                  || '","amount":"' || tekil.amount_text(x.amount_minor, c.exponent) || '","currency":"' || x.currency
                  -- Several merchants may share an account, and each sees only its own operations.
                  || '","operationId":' || coalesce((select '"' || p.operation_id || '"' from tekil.payment p
                                                      where p.operation_id = t.operation_id and p.merchant_id = g.merchant_id), 'null')
                  || concat(case when t.kind = 'transfer' then (
                                select case m.merchant_id when g.merchant_id then ',"transferId":"' || m.transfer_id || '"' end
                                  from tekil.merchant_transfer m where m.transfer_id = x.transaction_id) end,
                            case when t.operation_id is null then (
                                select ',"withdrawalId":"' || n.withdrawal_id || '"' from tekil.withdrawal_posting n
                                 where n.transaction_id = x.transaction_id
                                   and (select w.merchant_id from tekil.withdrawal w where w.withdrawal_id = n.withdrawal_id) = g.merchant_id) end)
                  || ',"postedAt":"' || tekil.utc_text(x.posted_at) || '"}' as body,
              x.transaction_id || '.' || x.line as cursor, x.posted_at, x.transaction_id, x.line
         from tekil.ledger_entry x join tekil.ledger_transaction t on t.transaction_id = x.transaction_id
        where x.account_id = a.account_id
          and (x.posted_at, x.transaction_id, x.line) < (coalesce(s.posted_at, 'infinity'), s.transaction_id, s.line)
        order by x.posted_at desc, x.transaction_id desc, x.line desc limit $5) e on true
 where g.merchant_id = $1 and g.account_id = $2 and ($3::uuid is null or s.line is not null)
 order by e.posted_at desc, e.transaction_id desc, e.line desc
