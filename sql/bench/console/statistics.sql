-- Updates the statistics after long_ledger.sql, as autovacuum would within minutes.
analyze tekil.ledger_entry
