-- Operators whose login does not agree with their row. See tekil.verify_operators.
select subject || ' ' || problem from tekil.verify_operators() order by subject collate "C"
