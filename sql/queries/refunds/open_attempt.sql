-- Commits the request for a refund that is about to be sent. See tekil.open_refund_attempt.
select attempt, send_before, remaining_us, refusal from tekil.open_refund_attempt($1, $2, $3, $4, $5::interval, $6::interval, $7::int)
