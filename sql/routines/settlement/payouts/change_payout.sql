-- Adds a file's sum, which may be negative, to a payout of another file, and records it so that it can be undone. The payout is matched
-- again, since what has arrived may be short or over now.
create or replace function tekil.change_payout(payout_id uuid, file_id bigint, amount_minor bigint, remainder int) returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.payout p
       set (amount_minor, remainder) = (
               select round(t.total), (t.total - round(t.total)) * 1e8
                 from (select p.amount_minor + change_payout.amount_minor + (p.remainder + change_payout.remainder) * 1e-8 as total) t),
           next_at = clock_timestamp()
     where p.payout_id = change_payout.payout_id;
    insert into tekil.payout_change (payout_id, file_id, amount_minor, remainder)
    values (change_payout.payout_id, change_payout.file_id, change_payout.amount_minor, change_payout.remainder);
$$;
revoke all on function tekil.change_payout(uuid, bigint, bigint, int) from public;
