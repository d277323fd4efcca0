-- Makes a transfer, once per idempotency key. See tekil.make_transfer.
select * from tekil.make_transfer($1, $2, $3, $4::smallint, $5::bytea, $6, $7, $8, $9, $10, $11, $12, $13)
