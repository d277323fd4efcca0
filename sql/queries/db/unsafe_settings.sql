-- Settings with which a server can lose what it has confirmed.
SELECT s.name FROM unnest(ARRAY['fsync', 'full_page_writes']) s (name) WHERE current_setting(s.name) <> 'on'
