-- A page of the items behind a count of the Overview, by (at, item_id). As in sql/console/payments/list.sql, the spans come in the
-- list's order, and the lateral joins keep it. The filter only chooses the spans and their paths.
select i.item_id, i.at_us, i.path, i.requests, i.record_id::text, r.kind, r.shown_status, r.amount_minor, r.exponent, r.currency,
       r.reference, r.merchant, coalesce(i.request_key collate "default", r.idempotency_key) as key
  from (select page.*
          from console.flow_spans(jsonb_build_object() {{hint}}, :limit) span
         cross join lateral (
select i.item_id, i.at_us, i.path, i.requests, i.record_id, i.request_key
  from console.flow_item i
 where i.source = any (span.sources) and i.at >= span.since and i.at < span.until and i.path = any (span.paths)
{{after}}
{{order}}
 limit :limit) page
 limit :limit) i
  left join lateral (select x.kind, x.shown_status, x.amount_minor, x.exponent, x.currency, x.reference, x.merchant, x.idempotency_key
                       from console.record x where x.record_id = i.record_id limit 1) r on true
--@ where flow
--@ hint flow
   || jsonb_build_object('flow', :flow::text)
--@ where created
--@ hint created
   || jsonb_build_object('since', :created_from::bigint)
   || jsonb_build_object('until', :created_before::bigint)
--@ after older
   and ((i.at, i.item_id) < (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::text)) is true
--@ hint older
   || jsonb_build_object('cursor_to', :cursor_us::bigint)
--@ after older_or_same
   and ((i.at, i.item_id) <= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::text)) is true
--@ hint older_or_same
   || jsonb_build_object('cursor_to', :cursor_us::bigint)
--@ after newer
   and ((i.at, i.item_id) > (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::text)) is true
--@ hint newer
   || jsonb_build_object('cursor_from', :cursor_us::bigint)
--@ after newer_or_same
   and ((i.at, i.item_id) >= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::text)) is true
--@ hint newer_or_same
   || jsonb_build_object('cursor_from', :cursor_us::bigint)
--@ order newest
 order by i.at desc, i.item_id desc
--@ hint newest
   || jsonb_build_object('newest_first', true)
--@ order oldest
 order by i.at, i.item_id
