-- rolling: index tekil.key_event_repeated
create index concurrently key_event_repeated on tekil.key_event (at)
    where kind in ('replay', 'duplicate', 'mismatch', 'refused', 'takeover')
