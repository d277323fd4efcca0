-- The first of the waiting accounts, as many as have about 2,000 entries to read. If the first account alone has more, `up_to` ends
-- the part of them that this step sums; only entries before `horizon` can be left behind in a checkpoint.
create or replace function tekil.next_books_step(waiting bigint[], whole bigint[], horizon timestamptz,
    out accounts bigint[], out up_to timestamptz)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    most_accounts constant int := 250;
    most_entries constant int := 2000;
    overflowing int;
    last_posted timestamptz;
begin
    accounts := waiting[:most_accounts];
    select w.place, e.posted_at into overflowing, last_posted
      from unnest(accounts) with ordinality as w (account_id, place)
      left join tekil.account_checkpoint c on c.account_id = w.account_id and w.account_id <> all (whole)
     cross join lateral (select x.posted_at from tekil.ledger_entry x
                          where x.account_id = w.account_id and x.posted_at >= coalesce(c.until, '-infinity')
                          order by x.posted_at limit most_entries + 1) e
    offset most_entries limit 1;
    if found then
        accounts := accounts[:greatest(overflowing - 1, 1)];
    end if;
    if overflowing = 1 and last_posted < horizon then
        up_to := last_posted + interval '1 microsecond';
    end if;
end
$$;
revoke all on function tekil.next_books_step from public;
grant execute on function tekil.next_books_step to tekil_engine;
