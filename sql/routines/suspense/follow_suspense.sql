-- needs: suspense/open_suspense_cases
-- Runs at the commit of every transaction that moves a suspense account, so that no posting can leave an entry without a case.
-- By then the bookings that explain the entries are stored too.
create or replace function tekil.follow_suspense() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
begin
    perform tekil.open_suspense_cases(new.account_id, transaction_timestamp());
    -- An entry with an earlier time needs the whole account to be read.
    perform tekil.open_suspense_cases(new.account_id, '-infinity')
       from tekil.account a
      where a.account_id = new.account_id
        and a.available_minor <> (select coalesce(sum((c.facts ->> 'amountMinor')::bigint), 0) from tekil.reconciliation_case c
                                   where c.kind = 'suspense' and c.state = 'open' and c.currency = a.currency);
    return null;
end
$$;
revoke all on function tekil.follow_suspense() from public;

drop trigger if exists follow_suspense on tekil.account;
create constraint trigger follow_suspense after update of available_minor on tekil.account deferrable initially deferred
    for each row when (new.purpose = 'suspense') execute function tekil.follow_suspense();
