-- Opens $3 wallets for each of the $2 merchants that count from $1, and returns them by merchant.
select w.wallet
  from generate_series($1::bigint, $1 + $2::bigint - 1) m, generate_series(1, $3::int) n,
       tekil.open_wallet(m, 'wallet-' || n, gen_random_uuid(), 1::smallint, sha256(''), 'TRY', null, gen_random_uuid()) w
 order by m, n
