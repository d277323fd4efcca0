-- Ends an attempt and, where the provider's answer proves it, the refund. See tekil.finish_refund.
select outcome, status from tekil.finish_refund($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12)
