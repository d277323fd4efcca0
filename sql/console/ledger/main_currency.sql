-- The currency that forms start with.
select console.main_currency() as currency
