-- Why a new withdrawal needs approval: above_threshold | daily_limit, or null. The limit counts what left without approval in the
-- last 24 hours, unless it failed or was returned. The caller keeps the merchant's other withdrawals from being accepted meanwhile.
create or replace function tekil.approval_reason(merchant bigint, amount_minor bigint, currency text) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case when amount_minor > m.approve_above * 10::numeric ^ c.exponent then 'above_threshold'
                when coalesce(m.daily_limit, m.approve_above) is null then null
                when amount_minor + (select coalesce(sum(w.amount_minor), 0) from tekil.withdrawal w
                                      where w.merchant_id = merchant and w.created_at > now() - interval '24 hours'
                                        and w.currency = c.code and w.approval is null and w.status <> 'Failed' and w.returned_at is null)
                     > coalesce(m.daily_limit, m.approve_above) * 10::numeric ^ c.exponent then 'daily_limit' end
      from tekil.merchant m, tekil.currency c where m.merchant_id = merchant and c.code = currency
$$;
revoke all on function tekil.approval_reason from public;
