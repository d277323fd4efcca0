-- What the contract migration $1 requires of programs.
update tekil.schema_version set oldest_program = $2 where version = $1
