-- needs: debts/debt_movement
-- Notes the debits for which tekil.advance has just increased a debt. Without an advance it does nothing.
-- Any of several debits may be the one that did not fit, so each counts in full, up to the advance.
create or replace function tekil.note_debt_causes(advance uuid, movements tekil.debt_movement[]) returns void
    language plpgsql strict
    set search_path = pg_catalog
as $$
begin
    insert into tekil.debt_cause (transaction_id, account_id, amounts, is_written_off)
    select c.transaction_id, c.account_id, jsonb_object_agg(d.cause, least(d.debited_minor, c.amount_minor)), false
      from tekil.debt_change c
     cross join lateral (select m.cause, -sum(m.amount_minor) as debited_minor from unnest(movements) m
                          where m.account_id = c.account_id and m.cause is not null
                          group by m.cause having sum(m.amount_minor) < 0) d
     where c.transaction_id = advance
     group by c.transaction_id, c.account_id;
end
$$;
revoke all on function tekil.note_debt_causes from public;
