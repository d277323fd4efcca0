-- The summaries gain terms for a status together with a merchant, provider or currency, so the job must make them again.
delete from tekil.payment_segment_term;
delete from tekil.payment_segment;
