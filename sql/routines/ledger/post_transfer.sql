-- needs: ledger/posting_time ledger/transfer_told ledger/lock_for_posting ledger/reserve ledger/move_accounts
-- Writes a transfer: done | repeated | other (somebody had the id just now) | insufficient: the caller takes back what this wrote.
create or replace function tekil.post_transfer(transaction_id uuid, kind text, source bigint, target bigint,
    amount_minor bigint, posted_by text, payment uuid default null) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    currency text := (select a.currency from tekil.account a where a.account_id = source);
    moment timestamptz := tekil.posting_time(clock_timestamp());
    effects tekil.effect_row[] := array[row (transaction_id, 'entry', 1, source, -amount_minor, currency, null)::tekil.effect_row,
                                        row (transaction_id, 'entry', 2, target, amount_minor, currency, null)::tekil.effect_row];
    apart bigint[];
begin
    insert into tekil.ledger_transaction (transaction_id, kind, operation_id, reversal_of, posted_by, posted_at)
    values (transaction_id, kind, payment, case kind when 'reversal' then payment end, posted_by, moment)
    on conflict do nothing;
    if not found then
        return tekil.transfer_told(transaction_id, kind, source, target, amount_minor);
    end if;
    apart := tekil.lock_for_posting(effects);
    perform from tekil.account_shard s -- of both in one order, so that two transfers that cross never wait for each other
      where s.account_id = any (array[source, target]) and array[source, target] <@ apart
      order by s.account_id, s.shard for no key update;
    if not tekil.reserve(source, null, amount_minor) then
        return 'insufficient';
    end if;
    perform tekil.move_accounts(effects[2:2], apart, moment, kind <> 'debt'); -- an advance is debited next
    insert into tekil.ledger_entry (transaction_id, line, account_id, amount_minor, currency, posted_at)
    select e.operation_id, e.line, e.account_id, e.amount_minor, e.currency, moment from unnest(effects) e;
    return 'done';
end
$$;
revoke all on function tekil.post_transfer(uuid, text, bigint, bigint, bigint, text, uuid) from public;
