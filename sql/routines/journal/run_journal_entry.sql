-- needs: clearing/payouts/queue_foreign_shares actions/action_run journal/preview_journal_entry clearing/posting/owner_account ledger/post_dated days/time_in_day journal/note_journal_entry
-- Posts an approved journal_entry under the request's id.
create or replace function tekil.run_journal_entry(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    entry constant jsonb := held.evidence -> 'entry';
    day constant date := coalesce((entry ->> 'date')::date, tekil.business_day(clock_timestamp()));
    effects constant tekil.effect_row[] := array(
        select row (held.request_id, 'entry', l.line, coalesce(l.account_id, tekil.owner_account(l.purpose, held.currency, l.provider_id, l.merchant_id)),
                    l.amount_minor, held.currency, null)::tekil.effect_row from tekil.journal_lines(entry) l);
    look tekil.action_look;
begin
    perform tekil.queue_foreign_shares(l.provider_id, day - 90) from tekil.journal_lines(entry) l where l.purpose = 'clearing';
    -- Balances, the item and the day are checked again under their locks.
    perform from tekil.ledger_calendar c where c.only_row for share;
    perform tekil.lock_accounts(array(select e.account_id from unnest(effects) e));
    look := tekil.preview_journal_entry(held.object_id, held.evidence);
    if look.code is not null or look.effect -> 'journal' <> held.effect -> 'journal' then
        return row ('stale', coalesce(look.code, 'stale'), look.facts)::tekil.action_run;
    end if;
    perform tekil.post_dated(array[row (held.request_id, 'journal', null, held.object_id, posted_by)::tekil.transaction_row], effects,
                             tekil.time_in_day(day), '{}');
    perform tekil.note_journal_entry(held, day, (look.effect #>> '{journal,itemMinor}')::bigint);
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_journal_entry from public;
