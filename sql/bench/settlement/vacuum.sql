-- What autovacuum may do at any moment of an import.
vacuum (analyze) tekil.settlement_line_all, tekil.settlement_match_all, tekil.settlement_consequence_all, tekil.settlement_file_all, tekil.payment
