-- Takes the session lock of a provider's ($1) imports, or that of bank statements (0), if it is free. A staged file whose provider's lock
-- is free has lost its importer.
select pg_try_advisory_lock('tekil.settlement_turn'::regclass::oid::int, $1::bigint::int)
