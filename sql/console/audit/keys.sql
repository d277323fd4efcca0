-- The public keys that the database has.
select k.public_pem from console.audit_key k order by k.key_id
