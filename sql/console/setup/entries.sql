-- The entries of these nouns by name, each with its open request. The nouns are separated by spaces.
select e.id, e.settings::text,
       (select r.request_id::text from console.action_request r
         where r.kind = 'change_' || n.noun and r.object_id = coalesce(e.settings ->> 'operatorId', e.id)
           and r.state in ('pending', 'approved', 'executing', 'unknown') limit 1) as request_id,
       n.noun
  from unnest(string_to_array(:nouns, ' ')) with ordinality n (noun, place)
 cross join lateral console.setup_entries(n.noun) e
 where true
{{where}}
 order by n.place, e.id collate "C"
 limit :limit
--@ where id
   and e.id = :id
--@ where text
   and (concat_ws(' ', e.id, e.settings ->> 'provider', e.settings ->> 'url', e.settings ->> 'channelUrl',
                  e.settings ->> 'role') collate "C" ilike :text
        or n.noun = 'limit' and e.id = any (string_to_array(:titled, ' ')))
