-- Moves $3 kuruş from the marketplace's collection account to the wallet of its seller number $2, for the engine $1.
select t.first_id
  from tekil.merchant m
  join tekil.account source on source.collection_of = m.merchant_id and source.currency = 'TRY'
 cross join lateral (select a.account_id from tekil.merchant_account g join tekil.account a using (account_id)
                      where g.merchant_id = m.merchant_id and a.kind = 'customer' and a.currency = 'TRY'
                      order by a.account_id offset $2::int limit 1) target
 cross join lateral tekil.make_transfers(array[row (m.merchant_id, 'market-T-' || 4100 + $2::int, gen_random_uuid(), 'transfer', null, 1,
           sha256(int4send($2::int)), source.account_id, null, null, null, 'T-' || 4100 + $2::int, false, $3::bigint, 'TRY', 'Seller''s share', null,
           null, target.account_id, null, null, '{"order":"A-' || 700 + $2::int || '"}')::tekil.claim_row], $1::uuid) t
 where m.name = 'market' and t.outcome = 'done'
