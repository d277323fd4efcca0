-- What became, since a moment, of requests that this person made or approved: their ends, what is unknown at the provider, and
-- what was sent back. Of the last thirty days, so that the index on when they were made bounds it.
select r.request_id::text, r.kind, r.object_id, r.state, r.version, r.effect_hash, r.object_version, r.amount_minor, r.currency,
       r.exponent, r.requested_by, r.is_mine, r.may_decide, r.created_us, r.expires_us, r.ended_us, r.deciders_needed, r.approvals,
       r.invoice_id, r.merchant, r.provider, r.account_id, r.collection_account_id, r.payment_minor, r.about::text, r.code, r.updated_us
  from console.action_request r
 where r.created_at > statement_timestamp() - interval '30 days' and r.updated_us > :since_us::bigint
   and (r.is_mine and r.state in ('executed', 'failed', 'unknown', 'rejected', 'withdrawn', 'stale', 'expired') or r.is_mine and r.is_returned
        or r.state in ('executed', 'failed', 'unknown')
           and exists (select from console.action_decision d where d.request_id = r.request_id and d.decided_by = session_user
                          and d.decision = 'approve'))
 order by r.updated_us limit 50
