-- needs: console/version
-- The ten latest other withdrawals of this withdrawal's merchant. None if the id is not a withdrawal's.
create function console.recent_withdrawals(id uuid) returns table (withdrawal_id uuid)
    language sql stable security definer rows 10
    set search_path = pg_catalog
as $$
    select o.withdrawal_id from tekil.withdrawal w
     cross join lateral (select x.withdrawal_id from tekil.withdrawal x
                          where x.merchant_id = w.merchant_id and x.withdrawal_id <> id order by x.created_at desc limit 10) o
     where w.withdrawal_id = id
$$;
revoke all on function console.recent_withdrawals from public;
grant execute on function console.recent_withdrawals to tekil_support, tekil_auditor, tekil_admin;
