-- One step of the ledger check. No row if none is due, or if another engine is running it. See tekil.check_books.
select open_problems, first_problem from tekil.check_books($1, $2)
