-- Writes a remembered refund again after lost commits. See tekil.rewrite_refund.
select tekil.rewrite_refund($1::jsonb, $2, $3, $4, $5)
