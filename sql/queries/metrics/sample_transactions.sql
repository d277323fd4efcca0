-- Samples open transactions and lock waits.
select tekil.sample_transactions($1::timestamptz)
