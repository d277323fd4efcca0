-- Registers an adapter's kind for setup and the console.
insert into tekil.provider_kind (kind, title, funds, capability, default_url, timeout_ms, needs_secret, cancels_pages, repeats_pages,
    inquiries_per_minute)
select $1, $2, $3, nullif($4, ''), nullif($5, ''), $6, $7, $8, $9, $10 on conflict do nothing
