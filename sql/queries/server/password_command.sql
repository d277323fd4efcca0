-- The command that gives the login $1 the SCRAM verifier $2. ALTER ROLE takes no parameters.
select format('alter role %I password %L', $1::text, $2::text)
