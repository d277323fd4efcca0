-- Keeps every other sealer away until the transaction ends.
select from tekil.audit_turn for no key update
