-- Hides a provider's ($1) file ($2) before a commit in the middle of its import. Returns the transaction's id, or no row if the import
-- can only commit as a whole.
update tekil.settlement_turn t set staged_file_id = $2 where t.provider_id = $1 and not t.has_withdrawn
returning pg_current_xact_id()::text::bigint
