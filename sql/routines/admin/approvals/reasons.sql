-- The reason of a match that Tekil itself has suggested. A form offers it only then.
insert into tekil.action_reason (kind, code, meaning, is_offered)
values ('force_match', 'suggested', 'confirms a suggested match', false)
    on conflict do nothing;
