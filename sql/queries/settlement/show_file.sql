-- Shows a provider's ($1) staged file ($2) to this transaction, and to everybody if it commits so. No row: the file is being discarded.
update tekil.settlement_turn t set staged_file_id = null where t.provider_id = $1 and t.staged_file_id = $2 and not t.is_abandoned
