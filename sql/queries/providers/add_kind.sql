-- Registers an adapter's kind for setup and the console.
insert into tekil.provider_kind (kind, title, funds, capability, default_url, timeout_ms, needs_secret)
select $1, $2, $3, nullif($4, ''), nullif($5, ''), $6, $7 on conflict do nothing
