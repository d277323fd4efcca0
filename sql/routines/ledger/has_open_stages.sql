-- Whether an authorization or a checkout that has not ended would credit this account. That can take days, unlike a plain charge.
create or replace function tekil.has_open_stages(account bigint) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (select from tekil.payment p
                    where p.stage in ('Processing', 'AwaitingCustomer', 'Authorized', 'Unknown') and p.collection_account_id = account)
$$;
revoke all on function tekil.has_open_stages from public;
