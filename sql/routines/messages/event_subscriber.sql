-- The merchants whose events are kept. One can be listed twice.
create or replace view tekil.event_subscriber as
select e.merchant_id from tekil.webhook_endpoint e
union all
select s.merchant_id from tekil.event_subscription s;
grant select on tekil.event_subscriber to tekil_engine;
