-- needs: clearing/payouts/queue_foreign_shares actions/action_run journal/preview_journal_entry clearing/posting/owner_account ledger/post_dated days/posting_time unsettled/count_reserve
-- Posts an approved journal_entry under the request's id.
create or replace function tekil.run_journal_entry(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    entry constant jsonb := held.evidence -> 'entry';
    item constant text[] := string_to_array(entry ->> 'item', ':');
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
                             tekil.posting_time(day));
    insert into tekil.journal_line
    select held.request_id, l.line, l.provider_id, held.currency, -l.amount_minor,
           -- What comes from the merchant's own account or from its reserve is the merchant's.
           case when v.payout_merchant_id is null or i.subject is not null or item[3] = 'reported' then 0 else -l.amount_minor - (
                select coalesce(sum(o.amount_minor), 0) from tekil.journal_lines(entry) o
                 where o.merchant_id = v.payout_merchant_id or o.purpose = 'reserve') end,
           i.kind, i.subject, tekil.posting_time(day)
      from tekil.journal_lines(entry) l join tekil.provider v using (provider_id)
      left join lateral (
           select item[4] as subject, case item[3] when 'journal' then (
                      select j.item_kind from tekil.journal_line j where j.item_subject = item[4] and j.currency = held.currency
                       group by j.item_kind order by sum(j.amount_minor) = (look.effect #>> '{journal,itemMinor}')::bigint desc limit 1) else item[3] end as kind
            where item[1] = l.provider_id::text and item[4] !~ '^(file|provider)/') i on true
     where l.purpose = 'clearing';
    perform tekil.count_reserve(l.provider_id, held.currency, null, -l.amount_minor, day) from tekil.journal_lines(entry) l where l.purpose = 'reserve';
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_journal_entry from public;
