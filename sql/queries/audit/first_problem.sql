-- The first break in the chain, if there is one.
select subject || ' ' || problem from tekil.verify_audit() limit 1
