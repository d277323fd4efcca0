-- See tekil.resume_outgoing.
select tekil.resume_outgoing($1)
