-- Debits of bank accounts, each once, that reverse no deposit and are not yet known to be a negative or a returned payout.
create or replace view tekil.open_debit as
    select d.line_id, d.amount_minor, d.currency, d.came_on
      from tekil.deposit d
     where d.amount_minor < 0 and d.place > 0 and d.withdrawal_id is null
       and (select min(o.line_id) = d.line_id
                   and not bool_or(exists (select from tekil.deposit_arrival a where a.line_id = o.line_id)
                                   or exists (select from tekil.deposit r
                                               where r.currency = o.currency and r.amount_minor = -o.amount_minor and r.taken_back_by = o.line_id)
                                   or exists (select from tekil.settlement_consequence c
                                               where c.file_id = o.file_id and c.state = 'pending' and c.line_id = o.line_id))
              from tekil.deposit o where o.name = d.name and o.place = d.place);
revoke all on tekil.open_debit from public;
grant select on tekil.open_debit to tekil_engine;
