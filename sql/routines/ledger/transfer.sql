-- needs: ledger/transfer_told ledger/post_transfer audit/write_audit
-- Moves money from one account to another of its currency, once for each transaction id; the owner's command, audited.
-- Outcomes: done | repeated (the same again: nothing moves) | other (the id was used for something else) | no_account |
-- same_account | currency | closed | insufficient. Of a kind other than funding no system account takes part.
create or replace function tekil.transfer(transaction_id uuid, kind text, source bigint, target bigint, amount_minor bigint,
    posted_by text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    giver tekil.account;
    taker tekil.account;
    told text := tekil.transfer_told(transaction_id, kind, source, target, amount_minor);
begin
    if told is not null then
        return told;
    end if;
    select * into giver from tekil.account a where a.account_id = source and (a.kind <> 'system' or transfer.kind = 'funding');
    select * into taker from tekil.account a where a.account_id = target and a.kind <> 'system';
    if giver.account_id is null or taker.account_id is null then
        return 'no_account';
    elsif source = target then
        return 'same_account';
    elsif giver.currency <> taker.currency then
        return 'currency';
    elsif 'closed' in (giver.status, taker.status) then
        return 'closed';
    end if;
    told := tekil.post_transfer(transaction_id, kind, source, target, amount_minor, posted_by);
    if told <> 'done' then
        return told;
    end if;
    perform tekil.write_audit('owner', null, posted_by, case kind when 'funding' then 'account.credit' else 'account.move' end,
        target::text, transaction_id,
        jsonb_build_object('from', source, 'amountMinor', amount_minor, 'currency', giver.currency));
    return 'done';
end
$$;
revoke all on function tekil.transfer(uuid, text, bigint, bigint, bigint, text) from public;
