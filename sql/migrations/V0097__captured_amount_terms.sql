-- The payment summaries gain terms for captured amounts, so the job must make them again.
delete from tekil.payment_segment_term;
delete from tekil.payment_segment;
