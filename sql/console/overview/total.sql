-- The rows of list.sql, and the requests that they stand for.
select t.items, t.requests from console.flow_total(jsonb_build_object() {{hint}}) t
--@ where flow
--@ hint flow
   || jsonb_build_object('flow', :flow::text)
--@ where created_from
--@ hint created_from
   || jsonb_build_object('since', :created_from::bigint)
--@ where created_before
--@ hint created_before
   || jsonb_build_object('until', :created_before::bigint)
