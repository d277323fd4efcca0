-- Requests for acts that two people decide: what waits for this person (for those who decide nothing, what waits at all),
-- with what awaits a second approval after theirs; their own, what was decided, and what nobody decided in time.
select r.request_id::text, r.kind, r.object_id, r.state, r.version, r.effect_hash, r.object_version, r.amount_minor, r.currency,
       r.exponent, r.requested_by, r.is_mine, r.may_decide, r.created_us, r.expires_us, r.ended_us, r.deciders_needed, r.approvals,
       r.invoice_id, r.merchant, r.provider, r.account_id, r.collection_account_id, r.payment_minor, r.about::text
  from console.action_request r
 where true
{{where}}
{{order}}
 limit :limit
--@ where for_me
   and r.state = 'pending' and not r.is_mine
   and (r.may_decide or not exists (select from console.action_kind k where k.may_decide)
        or exists (select from console.action_decision d where d.request_id = r.request_id and d.decided_by = session_user))
--@ where mine
   and r.is_mine and (r.state in ('pending', 'approved', 'executing', 'unknown') or r.state = 'sent_back' and r.is_returned)
--@ where decided
   and (r.state in ('approved', 'executing', 'unknown', 'executed', 'failed', 'rejected', 'sent_back', 'withdrawn')
        or r.state = 'pending' and r.approvals > 0)
--@ where expired
   and (r.state in ('expired', 'stale')
        or r.state = 'pending' and r.expires_us <= (extract(epoch from clock_timestamp()) * 1000000)::bigint)
--@ order oldest
 order by r.created_at, r.request_id
--@ order newest
 order by r.created_at desc, r.request_id desc
