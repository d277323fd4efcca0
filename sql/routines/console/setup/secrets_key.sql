-- needs: console/version
-- The public key that a console encrypts provider secrets with. Only an engine can decrypt them.
create view console.secrets_key as select encode(k.public_key, 'hex') as public_key from tekil.secrets_key k;
grant select on console.secrets_key to tekil_support, tekil_auditor, tekil_admin;
