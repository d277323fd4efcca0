-- Late inquiries, the re-evaluation of stored responses, and what follows a restore or a failover.

-- name: detect_restore
-- Handles a restore or promotion, once for all engines. See tekil.detect_restore.
select signal, payments from tekil.detect_restore($1, $2)

-- name: take_reevaluations
-- Takes operations that are due for re-evaluation, for ten seconds.
with due as (select x.operation_id from tekil.reevaluation x where x.due_at <= now() order by x.due_at limit $1 for update skip locked),
taken as (
    update tekil.reevaluation e set due_at = clock_timestamp() + interval '10 seconds' from due d where e.operation_id = d.operation_id)
select d.operation_id, o.kind, v.kind, o.amount_minor, o.currency
  from due d cross join lateral (select * from tekil.operation x where x.operation_id = d.operation_id limit 1) o
  join tekil.provider v on v.provider_id = o.provider_id

-- name: restore_sent
-- After lost commits: takes what this instance remembers, and marks what it has sent as sent. See tekil.restore_sent.
select operation_id, lease_epoch, attempt, status from tekil.restore_sent($1::uuid[], $2::text[], $3::boolean[], $4::uuid, $5::interval)

-- name: lost_instances
-- The engines of this computer that did not end in order, told once: those whose process is not among the living ($2).
update tekil.engine_instance i set ended_at = i.heartbeat_at
 where i.ended_at is null and i.host = $1 and i.pid <> all ($2::bigint[])
returning i.program, i.pid

-- name: left_behind
-- What has not ended: claimed only, payments under way, those of them that may have reached their provider, Unknown ones.
select count(*) filter (where p.operation_id is null), count(*) filter (where r.status = 'Processing' and p.status is not null),
       count(*) filter (where r.status = 'Processing' and p.status is not null
           and exists (select from tekil.provider_attempt a where a.operation_id = r.operation_id and a.state <> 'not_sent')),
       count(*) filter (where r.status = 'Unknown')
  from tekil.idempotency_record r
  left join tekil.payment p on p.operation_id = coalesce(r.payment_id, r.operation_id)
 where r.kind not in ('refund', 'account', 'withdrawal') and r.status in ('Processing', 'Unknown')

-- name: after_restore
-- Makes a restored database safe to go on with, before anybody uses it. See tekil.after_restore.
select claimed, kept, processing, unknown from tekil.after_restore($1)

-- name: resume_outgoing
-- See tekil.resume_outgoing.
select tekil.resume_outgoing($1)

-- name: server_state
-- Whether the server's identity differs from the recorded one, a text that also changes when the server restarts, and whether
-- its only standby is synchronous. A standby accepts no writes, so it is checked once it is promoted.
select not pg_catalog.pg_is_in_recovery() and s.identity is distinct from i.identity,
       i.identity::text || extract(epoch from pg_catalog.pg_postmaster_start_time()),
       current_setting('synchronous_standby_names') <> '' and current_setting('synchronous_commit') not in ('off', 'local')
           and (select count(*) from pg_stat_get_wal_senders()) = 1
  from tekil.server_state s cross join tekil.server_identity() i (identity)

-- name: stored_responses
-- The attempts of an operation, each with its stored response and whether its status is a definite refusal.
select a.state, a.http_status, a.answer_body,
       coalesce(a.http_status = any (v.definite_refusals)
                and not tekil.of_earlier_account(a.provider_version, a.started_at, v.account_version, v.switched_until), false)
  from tekil.stored_attempt a
  join tekil.provider v on v.provider_id = a.provider_id
 where a.operation_id = $1 order by a.attempt

-- name: count_unasked
-- Of the given operations, those whose outcome the provider has not been asked for since they were restored.
select count(*)
  from unnest($1::uuid[]) as i (operation_id)
  join tekil.idempotency_record r on r.operation_id = i.operation_id
  join tekil.provider v on v.provider_id = r.provider_id
 where exists (select from tekil.provider_attempt a where a.operation_id = r.operation_id)
   and (r.status = 'Processing' or r.status = 'Unknown' and r.recovery_tries = 0 and (v.can_inquiry or v.can_idempotent))

-- name: rewrite_claims
-- Accepts remembered claims again after lost commits. See tekil.rewrite_claims.
-- parameters: id[] age_ms[] outcome[] reference[] code[] instance
select tekil.rewrite_claims(:id::uuid[], :age_ms::bigint[], :outcome::text[], :reference::text[], :code::text[], :instance)

-- name: end_reevaluation
-- Applies the result of a re-evaluation. See tekil.end_reevaluation.
select tekil.end_reevaluation($1, $2, $3, $4, $5, $6)

-- name: confirm_commits
-- See tekil.confirm_commits.
select tekil.confirm_commits($1, $2)

-- name: take_failed
-- Ended payments that are due for one more inquiry; the pauses grow, and after the last one the row goes. So it does once
-- the inquiry has found what it is for: a late capture, or the charge's aliases. Not of the providers in $2, which are not called at present.
with due as (
    select l.operation_id, l.for_aliases,
           l.tries >= 6 or case when l.for_aliases then exists (select from tekil.charge_alias a where a.operation_id = l.operation_id)
                                else exists (select from tekil.reconciliation_case c
                                              where c.operation_id = l.operation_id and c.kind = 'late_capture') end as is_over
      from tekil.late_inquiry l
     where l.due_at < clock_timestamp() and l.provider_id <> all ($2::bigint[])
     order by l.due_at limit $1 for update skip locked),
over as (delete from tekil.late_inquiry l using due d where l.operation_id = d.operation_id and d.is_over),
moved as (
    update tekil.late_inquiry l
       set tries = l.tries + 1, due_at = clock_timestamp() + interval '10 seconds' * 6 ^ (l.tries + 1)
      from due d
     where l.operation_id = d.operation_id and not d.is_over
    returning l.operation_id, l.for_aliases)
select p.operation_id, p.merchant_id, p.idempotency_key, p.provider_id, p.amount_minor, p.currency, p.provider_reference
  from moved m join tekil.payment p on p.operation_id = m.operation_id and (p.status = 'Failed' or m.for_aliases)

-- name: unfinished
-- Those of these operations that are missing or not final, and whether each is missing without a case.
select i.id, o.status is null and not exists (select from tekil.reconciliation_case_fact f
                                               where f.kind in ('claim_in_doubt', 'refund_in_doubt', 'capture_in_doubt', 'cancellation_in_doubt',
                                                                 'withdrawal_in_doubt')
                                                 and f.subject = i.id)
  from unnest($1::uuid[]) i (id)
  left join lateral (select x.status, x.completed_at from tekil.operation x where x.operation_id = i.id limit 1) o on true
 where o.completed_at is null

-- name: pause_outgoing
-- Pauses withdrawals and merchants' refunds until an administrator resumes them.
select tekil.pause_outgoing(null)

-- name: has_record
-- Whether the request $1 is stored.
select exists (select from tekil.idempotency_record r where r.operation_id = $1)
