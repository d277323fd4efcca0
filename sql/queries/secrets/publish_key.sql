-- Publishes the key that the console and admin commands encrypt secrets with.
insert into tekil.secrets_key as k (public_key) values ($1::bytea)
on conflict (is_only) do update set public_key = excluded.public_key where k.public_key <> excluded.public_key
