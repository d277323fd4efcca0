-- The rows of list.sql, and the requests that they stand for.
select t.items, t.requests from console.flow_total(jsonb_build_object() {{hint}}) t
--@ where flow
--@ hint flow
   || jsonb_build_object('flow', :flow::text)
--@ where created
--@ hint created
   || jsonb_build_object('since', :created_from::bigint)
   || jsonb_build_object('until', :created_before::bigint)
