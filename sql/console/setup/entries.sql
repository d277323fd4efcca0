-- Merchants, providers, webhooks, operators or limits by name, each with its open request.
select e.id, e.settings::text,
       (select r.request_id::text from console.action_request r
         where r.kind = :kind and r.object_id = coalesce(e.settings ->> 'operatorId', e.id)
           and r.state in ('pending', 'approved', 'executing', 'unknown') limit 1)
  from console.setup_entries(:noun) e
 where true
{{where}}
 order by e.id collate "C"
 limit :limit
--@ where id
   and e.id = :id
--@ where text
   and e.id collate "C" ilike :text
