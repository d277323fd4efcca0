-- Those of these operations that are missing or not final, and whether each is missing without a case.
select i.id, o.status is null and not exists (select from tekil.reconciliation_case_fact f
                                               where f.kind in ('claim_in_doubt', 'refund_in_doubt', 'capture_in_doubt', 'cancellation_in_doubt',
                                                                 'withdrawal_in_doubt')
                                                 and f.subject = i.id)
  from unnest($1::uuid[]) i (id)
  left join lateral (select x.status, x.completed_at from tekil.operation x where x.operation_id = i.id limit 1) o on true
 where o.completed_at is null
