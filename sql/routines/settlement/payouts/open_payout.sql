-- needs: settlement/payouts/awaited_payout
-- Payouts of which something may still come to a bank account, with that amount.
create or replace view tekil.open_payout as
    select * from tekil.awaited_payout p where p.amount_minor > 0;
revoke all on tekil.open_payout from public;
grant select on tekil.open_payout to tekil_engine;
