-- Opens a wallet, once per idempotency key. See tekil.open_wallet.
select outcome, body, wallet from tekil.open_wallet($1, $2, $3, $4::smallint, $5::bytea, $6, $7, $8)
