-- One step of the payment segments. Returns whether more is waiting. See tekil.summarize_payments.
select tekil.summarize_payments()
