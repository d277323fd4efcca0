-- What all providers owe, in each currency. A sum beyond 64 bits is null.
select a.currency, a.exponent,
       case when abs(sum(s.owed_minor)) < 9e18 then sum(s.owed_minor)::bigint end as amount_minor
  from console.account a
 cross join lateral (select case a.normal_side when 'debit' then a.posted_minor else -a.posted_minor end) s (owed_minor)
 where a.kind = 'system' and a.purpose = 'clearing'
 group by a.currency, a.exponent
 order by a.currency <> (select console.main_currency()), a.currency
