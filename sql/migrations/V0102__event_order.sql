-- The payment or withdrawal that an event names, so that its events are applied in order. Older engines leave it null.
alter table tekil.provider_event add column subject_id uuid;
