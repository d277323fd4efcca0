-- The trace ids of files that are neither held, staged nor voided.
create or replace view tekil.applied_trace as
    select f.provider_id, t.reference, t.trace, t.file_id
      from tekil.payout_trace t join tekil.settlement_file f using (file_id)
     where f.state = 'imported' and f.consequences <> 'held';
revoke all on tekil.applied_trace from public;
