-- What came to a bank account, has stayed there and is not yet known to be a payout or a withdrawal.
create or replace view tekil.open_deposit as
    select d.line_id, d.amount_minor, d.currency, d.came_on
      from tekil.deposit d
     where d.is_counted and d.taken_back_by is null and d.withdrawal_id is null
       and not exists (select from tekil.deposit_arrival a where a.line_id = d.line_id);
revoke all on tekil.open_deposit from public;
grant select on tekil.open_deposit to tekil_engine;
