-- needs: console/people/reads_customers people/bound_operator
-- Who decided what, and when. The comment is masked for support and admins, except on their own requests.
create view console.action_decision as
select d.request_id, d.decision, o.login as decided_by,
       case when console.reads_customers()
                 or (select r.requested_by from tekil.action_request r where r.request_id = d.request_id)
                    = (select m.operator_id from tekil.bound_operator m where m.login = session_user)
            then d.reason end as reason, d.request_version, d.effect_hash,
       (extract(epoch from d.at) * 1000000)::bigint as at_us
  from tekil.action_decision d join tekil.operator o on o.operator_id = d.decided_by;
grant select on console.action_decision to tekil_support, tekil_auditor, tekil_admin;
