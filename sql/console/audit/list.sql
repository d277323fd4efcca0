-- A page of the audit log by (at, entry_id), with the request, payment or withdrawal that each entry is about.
-- A text that begins few invoices is looked up once in their index; otherwise each entry's payment is read.
select l.entry_id, l.at_us, l.number, l.actor_kind, l.actor, l.act, l.object, l.facts::text, l.client_action_id::text,
       coalesce((select jsonb_strip_nulls(jsonb_build_object('requestId', r.request_id, 'kind', r.kind, 'objectId', r.object_id,
                            'amountMinor', r.amount_minor, 'currency', r.currency, 'exponent', r.exponent, 'invoice', r.invoice_id,
                            'payment', coalesce(r.operation_id::text, 'withdrawal/' || r.withdrawal_id), 'about', r.about))
                   from console.action_request r
                  where r.request_id = substring(coalesce('request ' || (l.facts ->> 'requestId'), l.object)
                                                 from '^request ([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$')::uuid),
                (select jsonb_build_object('payment', p.operation_id, 'invoice', p.invoice_id) from console.payment p
                  where p.operation_id = substring(l.object from '^payment ([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$')::uuid),
                case when starts_with(l.object, 'withdrawal ') then (
                    select jsonb_build_object('payment', 'withdrawal/' || m.movement_id) from console.movement m
                     where m.movement_id = substring(l.object from '^withdrawal ([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$')::uuid) end)::text as about
  from console.audit_log l
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ where entry
   and l.entry_id = :entry_id::bigint
--@ where person
   and (l.actor like :person or l.facts ->> 'requestedBy' like :person)
--@ where action
   and l.act like :action
--@ where object
   and (l.object like :object or l.object like '% ' || :object::text)
--@ where text
   and (l.object ilike :text or l.object collate "C" ilike :text or l.actor collate "C" ilike :text or l.act collate "C" ilike :text
        or coalesce('request ' || (l.facts ->> 'requestId'), l.object) in (
            select 'request ' || r.request_id from console.action_request r
             where concat_ws(' ', r.invoice_id, r.object_id, r.about ->> 'reference', r.about ->> 'name') collate "C" ilike :text)
        or case when not exists (select from console.payment p where p.invoice_id like :invoice_prefix offset 5000)
                then l.object in (select 'payment ' || p.operation_id from console.payment p
                                   where p.invoice_id like :invoice_prefix limit 5000)
                else exists (select from console.payment p
                              where p.operation_id = substring(l.object from '^payment ([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})$')::uuid
                                and starts_with(p.invoice_id, :invoice) offset 0) end)
--@ where from
   and l.at >= timestamptz 'epoch' + interval '1 microsecond' * :from::bigint
--@ where until
   and l.at < timestamptz 'epoch' + interval '1 microsecond' * :until::bigint
--@ after older
   and (l.at, l.entry_id) < (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::bigint)
--@ after older_or_same
   and (l.at, l.entry_id) <= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::bigint)
--@ after newer
   and (l.at, l.entry_id) > (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::bigint)
--@ after newer_or_same
   and (l.at, l.entry_id) >= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::bigint)
--@ order newest
 order by l.at desc, l.entry_id desc
--@ order oldest
 order by l.at, l.entry_id
