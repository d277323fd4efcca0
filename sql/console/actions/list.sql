-- Requests for acts that two people decide: what waits for this person (for those who decide nothing, what waits at all),
-- with what awaits a second approval after theirs; their own, what was decided, and what nobody decided in time.
select r.request_id::text, r.kind, r.object_id, r.state, r.version, r.effect_hash, r.object_version, r.amount_minor, r.currency,
       r.exponent, r.requested_by, r.is_mine, r.may_decide, r.created_us, r.expires_us, r.ended_us, r.deciders_needed, r.approvals,
       r.invoice_id, r.merchant, r.provider, r.account_id, r.collection_account_id, r.payment_minor, r.about::text, t.taken_by
  from console.action_request r left join console.desk_item t on t.kind = 'request' and t.object_id = r.request_id::text
 where true
{{where}}
{{order}}
 limit :limit
--@ shared r reference=r.invoice_id assignee=t.taken_by
--@ where for_me
   and not r.is_mine and r.request_id = any (array(select i.object_id::uuid from console.inbox i where i.kind = 'request' and i.status = 'pending'))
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
--@ where operation
   and :operation::uuid in (r.request_id, r.operation_id)
--@ where word
   and (r.invoice_id like :word_prefix or :word in (r.requested_by, r.object_id))
--@ where provider
   and (:provider in (r.provider, r.about ->> 'provider') or r.about -> 'providers' @> to_jsonb(:provider::text)
        or :provider = (select c.provider from console.reconciliation_case c
                         where r.about -> 'caseKind' is not null and c.case_id = substring(r.object_id from '^[0-9]{1,18}$')::bigint))
--@ where created
   and r.created_us >= :created_from::bigint
   and r.created_us < :created_before::bigint
--@ order oldest
 order by r.created_at, r.request_id
--@ order newest
 order by r.created_at desc, r.request_id desc
