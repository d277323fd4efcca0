-- needs: ledger/fold_account posting/post debts/advance debts/note_debt_causes debts/reverse_write_offs ledger/lock_accounts
-- Posts entries that cannot be declined, at a time that may be past. An account owes what it lacks. That has a case at once after a
-- chargeback, or after a payout of money that may also have been withdrawn.
-- `movements` are the same entries by their cause; see tekil.reverse_write_offs.
-- The ledger check's checkpoints take in the earlier entries. If a step of that check is running, it sums those accounts again instead.
create or replace function tekil.post_dated(transactions tekil.transaction_row[], effects tekil.effect_row[], moment timestamptz,
    movements tekil.debt_movement[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    disputed constant uuid := case (transactions[1]).kind when 'chargeback' then (transactions[1]).payment_id end;
    accounts constant bigint[] := array(select distinct e.account_id from unnest(effects) e);
begin
    perform tekil.lock_accounts(accounts);
    perform tekil.reverse_write_offs(movements, (transactions[1]).posted_by);
    -- The debt is today's, because it follows from today's balance.
    perform tekil.note_debt_causes(tekil.advance(d.account_id, d.amount_minor, greatest(moment - interval '1 microsecond', transaction_timestamp()),
                (transactions[1]).posted_by, disputed, disputed is null and not exists (
                    select from tekil.withdrawal w
                     where w.account_id = d.account_id and w.created_at > now() - interval '30 days' and w.status <> 'Failed'
                       and exists (select from unnest(transactions) t where t.kind = 'payout'))), movements)
       from (select e.account_id, -sum(e.amount_minor)::bigint as amount_minor from unnest(effects) e
              group by 1 having sum(e.amount_minor) < 0 order by 1) d;
    perform tekil.fold_account(a.account_id) from tekil.account a where a.account_id = any (accounts) and a.posting_mode = 'append_only';
    perform tekil.post(transactions, effects, moment);
    moment := (select t.posted_at from tekil.ledger_transaction t where t.transaction_id = (transactions[1]).transaction_id);
    perform set_config('tekil.posted_times', concat(current_setting('tekil.posted_times', true), to_json(moment) #>> '{}', ' '), true); -- for dry runs
    if moment < transaction_timestamp() and exists (select from tekil.books_turn for share skip locked) then
        update tekil.account_checkpoint c set posted_minor = c.posted_minor + e.amount_minor, entries = c.entries + e.entries
          from (select x.account_id, sum(x.amount_minor) as amount_minor, count(*) as entries from unnest(effects) x group by x.account_id) e
         where c.account_id = e.account_id and c.until > moment;
    end if;
end
$$;
revoke all on function tekil.post_dated(tekil.transaction_row[], tekil.effect_row[], timestamptz, tekil.debt_movement[]) from public;
