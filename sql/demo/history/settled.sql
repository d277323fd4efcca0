-- What the bank's settlement files list in lira from $1 to $2, less refunds and withdrawals.
select coalesce(sum(case when l.kind in ('sale', 'withdrawal_return') then 1 else -1 end * abs(l.amount_minor)), 0)::bigint
  from tekil.settlement_line l join tekil.provider v on v.provider_id = l.provider_id
 where v.name = 'bank' and l.currency = 'TRY' and l.event_at >= $1::timestamptz and l.event_at < $2::timestamptz
