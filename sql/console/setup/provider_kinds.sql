-- What each kind of provider implies, with the key that its secrets are encrypted with (null if no engine has one).
select k.kind, k.capability is null, k.default_url, k.needs_secret, (select s.public_key from console.secrets_key s)
  from console.provider_kind k
