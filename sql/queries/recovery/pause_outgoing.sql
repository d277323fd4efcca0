-- Pauses withdrawals and merchants' refunds until an administrator resumes them.
select tekil.pause_outgoing(null)
