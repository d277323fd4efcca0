-- Adds to what a provider holds back of a merchant's money, or of all its merchants' if none is named.
create or replace function tekil.count_reserve(provider bigint, of_currency text, merchant bigint, amount_minor bigint, day date) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.provider_share as s (provider_id, currency, merchant_id, paid_currency, reserve_minor, reserve_since)
    values (provider, of_currency, coalesce(merchant, 0), of_currency, amount_minor, day - 1)
    on conflict (provider_id, currency, merchant_id, paid_currency) do update
       set reserve_minor = s.reserve_minor + excluded.reserve_minor,
           foreign_held_minor = least(s.foreign_held_minor, greatest(s.reserve_minor + excluded.reserve_minor, 0)),
           reserve_since = case when s.reserve_minor = 0 then excluded.reserve_since else s.reserve_since end
$$;
revoke all on function tekil.count_reserve from public;
