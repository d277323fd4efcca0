-- needs: clearing/failed_posting
-- Delays a provider's postings by a second, doubled at each further failure, up to a minute.
create or replace function tekil.note_posting_failure(provider bigint, file bigint, payout uuid, message text) returns void
    language sql
    set search_path = pg_catalog
as $$
    delete from tekil.posting_failure x
     where x.provider_id = provider and not exists (select from tekil.failed_posting o where o.provider_id = provider);
    insert into tekil.posting_failure as x (provider_id, file_id, payout_id, error, retry_at)
    values (provider, file, payout, left(message, 200), clock_timestamp() + interval '1 second')
    on conflict (provider_id) do update
       set file_id = file, payout_id = payout, error = excluded.error, tries = x.tries + 1,
           retry_at = clock_timestamp() + make_interval(secs => least(2 ^ least(x.tries, 6), 60));
$$;
revoke all on function tekil.note_posting_failure from public;
