-- needs: console/people/reads_customers people/bound_operator actions/returned_request evidence/outcome_subject
-- What was asked for and how far it is, by (created_at, request_id). The words and the evidence are masked for support, except
-- to whoever wrote them. may_decide: this person, as things stand; the database decides again.
-- A volatile function among the columns would keep the planner from the list's index: hence statement_timestamp().
create view console.action_request as
select r.request_id, r.kind, r.object_id, r.operation_id, r.state, s.is_open, r.version, r.object_version, r.effect_hash,
       case when console.reads_customers() or jsonb_typeof(r.effect -> 'entries') is distinct from 'array' then r.effect
            else jsonb_set(r.effect - 'details', '{entries}', (
                select coalesce(jsonb_agg(case when a.kind = 'customer'
                           then e.one || jsonb_build_object('accountName', '•••' || right(a.owner_name, 2)) else e.one end
                           order by e.number), '[]')
                  from jsonb_array_elements(r.effect -> 'entries') with ordinality e (one, number)
                  left join tekil.account a on a.account_id = (e.one ->> 'accountId')::bigint)) end as effect,
       r.amount_minor, r.currency, c.exponent, r.reason_code,
       case when console.reads_customers() or r.requested_by = (select m.operator_id from tekil.bound_operator m where m.login = session_user)
            then r.reason end as reason,
       case when console.reads_customers() or r.requested_by = (select m.operator_id from tekil.bound_operator m where m.login = session_user)
            then r.evidence else r.evidence - 'text' - 'files' - 'owner' - 'customerId' - 'references' end
           - case when (select pg_has_role(session_user, 'tekil_finance', 'member') or pg_has_role(session_user, 'tekil_admin', 'member'))
                  then '' else 'webhookUrl' end as evidence,
       coalesce(q.login, n.name || ' (API)') as requested_by, q.disabled is true as requester_disabled,
       (r.requested_by = (select m.operator_id from tekil.bound_operator m where m.login = session_user)) is true as is_mine,
       r.state = 'pending' and r.expires_at > statement_timestamp()
           and r.requested_by is distinct from (select m.operator_id from tekil.bound_operator m where m.login = session_user)
           and exists (select from tekil.operator i join tekil.action_right t on t.kind = r.kind and t.role = i.role and t.may_decide
                        where i.operator_id = (select m.operator_id from tekil.bound_operator m where m.login = session_user)
                          and not i.disabled)
           and not exists (select from tekil.action_decision d where d.request_id = r.request_id
                              and d.decided_by = (select m.operator_id from tekil.bound_operator m where m.login = session_user))
           and not exists (select from tekil.settlement_job j join tekil.settlement_upload u on u.upload_id = j.upload_id
                            where j.file_id = case r.kind when 'apply_settlement' then r.object_id::bigint end
                              and (select m.operator_id from tekil.bound_operator m where m.login = session_user)
                                  in (j.requested_by, u.operator_id))
           and not exists (select from tekil.settlement_file f join tekil.settlement_profile w on (w.name, w.version) = (f.profile, f.profile_version)
                            where f.file_id = case r.kind when 'apply_settlement' then r.object_id::bigint end
                              and w.operator_id = (select m.operator_id from tekil.bound_operator m where m.login = session_user)) as may_decide,
       r.deciders_needed, r.approvals, r.code, r.facts, r.refund_id,
       p.invoice_id, n.name as merchant, v.name as provider, coalesce(p.account_id, y.account_id) as account_id, p.collection_account_id, p.amount_minor as payment_minor,
       coalesce(p.stage, p.status) as payment_status, r.created_at, (extract(epoch from r.created_at) * 1000000)::bigint as created_us, (extract(epoch from r.updated_at) * 1000000)::bigint as updated_us,
       (extract(epoch from r.expires_at) * 1000000)::bigint as expires_us, (extract(epoch from r.ended_at) * 1000000)::bigint as ended_us,
       -- Names the object for lists, where object_id alone says too little.
       case when r.kind = 'change_operator' and not r.effect ? 'setup'
                then jsonb_build_object('change', r.evidence -> 'change', 'name', r.effect #> '{after,login}')
            when r.kind in ('apply_settlement', 'void_settlement') then (
                select jsonb_build_object('name', f.name, 'provider', w.name, 'fromUs', (extract(epoch from f.covers_from) * 1000000)::bigint,
                           'toUs', (extract(epoch from f.covers_to) * 1000000)::bigint)
                  from tekil.settlement_file f left join tekil.provider w on w.provider_id = f.provider_id
                 where f.file_id = case when r.kind in ('apply_settlement', 'void_settlement') then r.object_id::bigint end)
            when r.kind in ('resolve_charged', 'resolve_not_charged', 'resolve_authorized') and p.stage is not null
                then jsonb_strip_nulls(jsonb_build_object('becomes', nullif(r.effect #>> '{after,status}', 'Failed'), 'operation', (
                    select o.kind from tekil.payment_step o
                     where o.payment_id = p.operation_id and o.created_at <= r.created_at and coalesce(o.completed_at > r.created_at, true) limit 1)))
            when y.withdrawal_id is not null then jsonb_build_object('reference', y.reference)
            when r.effect ? 'bulk' then r.effect -> 'bulk' || jsonb_strip_nulls(jsonb_build_object('skipped', r.facts -> 'skipped',
                -- The items that were resolved, or still can be.
                'current', case when s.is_open or r.state in ('executed', 'failed') then (
                    select jsonb_build_object('payments', coalesce(sum(t.payments), 0), 'totals', jsonb_agg(t order by t.currency collate "C"))
                      from (select x.currency, count(*) as payments, least(sum(i.amount_minor), 9e18)::bigint as "amountMinor"
                              from tekil.action_item i
                             cross join lateral (select u.currency, u.status from tekil.outcome_subject u where u.id = i.operation_id offset 0) x
                             where i.request_id = r.request_id and (i.state = 'applied' or i.state = 'waiting' and s.is_open and x.status = 'Unknown')
                             group by x.currency) t) end))
            when r.effect ? 'caseKind' then jsonb_build_object('caseKind', r.effect -> 'caseKind')
            else r.effect -> 'setup' end as about,
       y.withdrawal_id,
       r.state = 'sent_back' and (select true from tekil.returned_request b where b.request_id = r.request_id) is true as is_returned
  from tekil.action_request r
  join tekil.action_state s on s.state = r.state
  left join tekil.operator q on q.operator_id = r.requested_by
  left join tekil.currency c on c.code = r.currency
  left join tekil.payment p on p.operation_id = r.operation_id
  left join tekil.withdrawal y on y.withdrawal_id = case when r.kind in ('send_withdrawal', 'resolve_paid', 'resolve_not_paid') then r.object_id::uuid end
  left join tekil.merchant n on n.merchant_id = coalesce(p.merchant_id, y.merchant_id)
  left join tekil.provider v on v.provider_id = coalesce(p.provider_id, y.provider_id);
grant select on console.action_request to tekil_support, tekil_auditor, tekil_admin;
