-- needs: console/version
-- The public keys of audit seals. The database's owner can add one, so a full check uses a copy from elsewhere.
create view console.audit_key as
select k.key_id, k.public_pem from tekil.audit_key k;
grant select on console.audit_key to tekil_auditor, tekil_admin;
