-- Locks the provider's turn until the transaction ends; waits for a void or for an import whose connection was lost.
-- Returns whether a file is staged.
insert into tekil.settlement_turn (provider_id, taken_at) values ($1, clock_timestamp())
on conflict (provider_id) do update set taken_at = excluded.taken_at
returning staged_file_id is not null
