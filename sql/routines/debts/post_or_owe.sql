-- needs: debts/advance debts/note_debt_causes debts/reverse_write_offs ledger/post_transfer
-- Posts a transfer that cannot be declined, because the provider has moved the money already. What the source account lacks is
-- credited to it first, from the receivable account, and becomes its debt.
-- `cause` is the refund, withdrawal or payment that it concerns. A refund's debt also counts as its payment's.
create or replace function tekil.post_or_owe(transaction_id uuid, kind text, source bigint, target bigint, amount_minor bigint,
    posted_by text, payment uuid, cause uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    movements constant tekil.debt_movement[] := array[
        tekil.debt_movement_of(target, cause, amount_minor),
        tekil.debt_movement_of(source, cause, -amount_minor),
        tekil.debt_movement_of(source, nullif(payment, cause), -amount_minor)];
begin
    -- Credits to shards and append-only accounts take only FOR KEY SHARE, and must not miss a new debt.
    perform from tekil.account a where a.account_id = source and a.posting_mode <> 'plain' for update;
    perform from tekil.account a where a.account_id in (source, target) order by a.account_id for no key update;
    perform tekil.reverse_write_offs(movements, posted_by);
    perform tekil.note_debt_causes(tekil.advance(source, amount_minor, clock_timestamp(), posted_by, payment, false), movements);
    if tekil.post_transfer(transaction_id, kind, source, target, amount_minor, posted_by, payment) <> 'done' then
        raise exception 'account % changed meanwhile', source using errcode = '40001';
    end if;
end
$$;
revoke all on function tekil.post_or_owe(uuid, text, bigint, bigint, bigint, text, uuid, uuid) from public;
