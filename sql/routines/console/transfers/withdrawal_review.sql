-- needs: console/version ledger/account_balance withdrawals/daily_use_minor
-- What an approver checks about a withdrawal: how the merchant's other withdrawals to its destination ended, the account's balance now,
-- and the merchant's limits in the withdrawal's currency. A null limit is none.
create function console.withdrawal_review(id uuid)
    returns table (times_paid bigint, first_paid_us bigint, times_returned bigint, available_minor bigint, reserved_minor bigint,
                   threshold_minor bigint, daily_limit_minor bigint, daily_use_minor bigint)
    language sql stable security definer rows 1
    set search_path = pg_catalog
as $$
    select d.paid, (extract(epoch from d.first_paid_at) * 1000000)::bigint, d.returned, b.available_minor, b.reserved_minor,
           case when m.approve_above is not null then least(trunc(m.approve_above * 10::numeric ^ c.exponent), 9e18) end::bigint,
           case when l.daily is not null then least(trunc(l.daily * 10::numeric ^ c.exponent), 9e18) end::bigint,
           least(tekil.daily_use_minor(w.merchant_id, w.currency), 9e18)::bigint
      from tekil.withdrawal w
      join tekil.merchant m on m.merchant_id = w.merchant_id
      join tekil.currency c on c.code = w.currency
     cross join lateral (select coalesce(m.daily_limit, m.approve_above) as daily) l
     cross join lateral (select * from tekil.account_balance x where x.account_id = w.account_id offset 0) b
     cross join lateral (select count(*) filter (where x.status = 'Completed' and x.returned_at is null) as paid,
                                min(x.completed_at) filter (where x.status = 'Completed' and x.returned_at is null) as first_paid_at,
                                count(x.returned_at) as returned
                           from tekil.withdrawal x
                          where x.merchant_id = w.merchant_id and coalesce(x.destination, '') = coalesce(w.destination, '')
                            and x.provider_id = w.provider_id and x.withdrawal_id <> w.withdrawal_id) d
     where w.withdrawal_id = id
$$;
revoke all on function console.withdrawal_review from public;
grant execute on function console.withdrawal_review to tekil_support, tekil_auditor, tekil_admin;
