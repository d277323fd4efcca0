-- needs: console/people/reads_customers
-- What engines do with files that people brought, by (requested_at, job_id). Support sees counts, and neither names nor records.
create view console.job as
select j.job_id, j.kind, j.upload_id, case when console.reads_customers() then u.name end as file_name, u.size_bytes,
       j.provider_id, v.name as provider, j.profile, j.state, j.phase, j.done_bytes, j.total_bytes,
       case when console.reads_customers() then j.result
            when j.kind <> 'survey' and j.draft is null
            then j.result - array['firstLines', 'rejects', 'findings', 'member', 'members', 'unknownColumns', 'sheet', 'sheets']
                     #- '{import,known}' #- '{import,why}' #- '{import,reason}' end as result,
       case when console.reads_customers() then j.problem end as problem,
       o.login as requested_by, j.requested_at, j.started_at, j.ended_at, j.lease_holder as engine, j.file_id,
       b.login as brought_by, u.state <> 'gone' as can_be_read, j.cancel_at is not null as is_cancelled,
       (extract(epoch from j.requested_at) * 1000000)::bigint as requested_us,
       (extract(epoch from j.started_at) * 1000000)::bigint as started_us,
       (extract(epoch from j.ended_at) * 1000000)::bigint as ended_us,
       case when console.reads_customers() then j.sheet end as sheet, j.draft is not null as is_draft,
       case when console.reads_customers() then j.reason end as reason
  from tekil.settlement_job j
  join tekil.settlement_upload u on u.upload_id = j.upload_id
  join tekil.operator o on o.operator_id = j.requested_by
  join tekil.operator b on b.operator_id = u.operator_id
  left join tekil.provider v on v.provider_id = j.provider_id;
grant select on console.job to tekil_support, tekil_auditor, tekil_admin;
