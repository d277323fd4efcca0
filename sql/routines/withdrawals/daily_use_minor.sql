-- What counts toward a merchant's daily limit: the withdrawals of the last 24 hours that needed no approval, unless they failed or
-- were returned.
create or replace function tekil.daily_use_minor(merchant bigint, currency text) returns numeric
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select coalesce(sum(w.amount_minor), 0) from tekil.withdrawal w
             where w.merchant_id = merchant and w.created_at > now() - interval '24 hours'
               and w.currency = daily_use_minor.currency and w.approval is null and w.status <> 'Failed' and w.returned_at is null);
end
$$;
revoke all on function tekil.daily_use_minor from public;
