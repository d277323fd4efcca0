-- Posts one batch of fees or one payout of token payments. See tekil.clear_settlements.
select tekil.clear_settlements($1::uuid, $2::int)
