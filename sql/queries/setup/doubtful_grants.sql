-- One sentence for each grant that awaits a review.
select format('merchant %s can debit account %s, which belongs to %s', m.name, d.account_id,
              coalesce('merchant ' || c.other_merchant, 'another merchant'))
  from tekil.doubtful_grant d join tekil.merchant m using (merchant_id)
 cross join tekil.grant_conflict(d.merchant_id, d.account_id) c
 order by m.name, d.account_id
