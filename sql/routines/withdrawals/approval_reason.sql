-- needs: withdrawals/daily_use_minor
-- Why a new withdrawal needs approval: above_threshold | daily_limit, or null. The caller keeps the merchant's other withdrawals from
-- being accepted meanwhile.
create or replace function tekil.approval_reason(merchant bigint, amount_minor bigint, currency text) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case when amount_minor > m.approve_above * 10::numeric ^ c.exponent then 'above_threshold'
                when coalesce(m.daily_limit, m.approve_above) is null then null
                when amount_minor + tekil.daily_use_minor(merchant, c.code) > coalesce(m.daily_limit, m.approve_above) * 10::numeric ^ c.exponent then 'daily_limit' end
      from tekil.merchant m, tekil.currency c where m.merchant_id = merchant and c.code = currency
$$;
revoke all on function tekil.approval_reason from public;
