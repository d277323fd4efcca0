-- What autovacuum may do at any moment of an import.
vacuum (analyze) tekil.settlement_line, tekil.settlement_match, tekil.settlement_consequence, tekil.settlement_file, tekil.payment
