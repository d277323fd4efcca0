-- rolling: index tekil.provider_event_subject
create index concurrently provider_event_subject on tekil.provider_event (subject_id) where ended_at is null
