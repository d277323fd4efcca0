-- Whether a payout is a withdrawal. Its money left the clearing account and the merchant's account when it completed.
create or replace function tekil.is_withdrawal(payout tekil.payout) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (select from tekil.settlement_line l where l.line_id = (payout).line_id and l.withdrawal_id is not null)
$$;
revoke all on function tekil.is_withdrawal from public;
grant execute on function tekil.is_withdrawal to tekil_engine;
