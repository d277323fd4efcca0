-- The JSON of a merchant's period report and of an account's entries.

-- The period report of the merchant's collection accounts.
create or replace function tekil.period_report_json(merchant bigint, first_day date, last_day date) returns text
    language sql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
    select '{"from":"' || to_char(first_day, 'YYYY-MM-DD') || '","to":"' || to_char(last_day, 'YYYY-MM-DD')
           || '","startsAt":"' || tekil.utc_text(tekil.day_begins(first_day))
           || '","endsAt":"' || tekil.utc_text(tekil.day_begins(last_day + 1))
           || '","isClosed":' || exists (select from tekil.closed_day d where d.day >= last_day)
           || ',"accounts":[' || coalesce(string_agg(s.body, ',' order by s.currency collate "C"), '') || ']}'
      from (select a.currency,
                   '{"accountId":' || a.account_id || ',"currency":"' || a.currency || '",'
                   || string_agg('"' || tekil.figure_member(r.figure) || '":"'
                                 || tekil.decimal_text(r.amount_minor, c.exponent) || '"', ',' order by r.place)
                   || '}' as body
              from tekil.period_report(array(select x.account_id from tekil.account x where x.collection_of = merchant),
                                       first_day, last_day) r
             cross join lateral (select * from tekil.account x where x.account_id = r.account_id offset 0) a
              join tekil.currency c on c.code = a.currency
             group by a.account_id, a.currency) s
$$;
grant execute on function tekil.period_report_json to tekil_engine;

-- A figure's name in JSON, such as openingBalance.
create or replace function tekil.figure_member(figure text) returns text
    language sql immutable parallel safe
    return split_part(figure, '_', 1) || upper(left(split_part(figure, '_', 2), 1) collate "C")
           || substr(split_part(figure, '_', 2), 2);

-- A page of an account's entries with their cursors, newest first. It begins after the entry (after_id, after_line),
-- and keeps to the ledger days in `filters`. No row: the account is not this merchant's, or the cursor is not the
-- account's. An empty page is one row of nulls.
create or replace function tekil.entries_json(merchant bigint, account bigint, filters jsonb, after_id uuid,
    after_line smallint, most int) returns table (body text, cursor text)
    language plpgsql stable security definer rows 50
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set enable_bitmapscan = off
    set jit = off
as $$
declare
    is_version_1 constant boolean := (select m.api_version = 1 from tekil.merchant m where m.merchant_id = merchant);
    since constant timestamptz := coalesce(tekil.day_begins((filters ->> 'from')::date), '-infinity');
    until constant timestamptz := coalesce(tekil.day_begins((filters ->> 'to')::date + 1), 'infinity');
    after_at constant timestamptz := (
        select e.posted_at from tekil.ledger_entry e
         where (e.transaction_id, e.line) = (after_id, after_line) and e.account_id + 0 = account);
    money record;
    entry record;
    balance numeric; -- after the entry
    entry_day date;
    day_began timestamptz := 'infinity';
begin
    select c.code, c.exponent into money from tekil.usable_account u join tekil.currency c on c.code = u.currency
     where u.merchant_id = merchant and u.account_id = account;
    if not found or after_id is not null and after_at is null then
        return;
    end if;
    for entry in
        select * from tekil.figured_entries(account, since, until) e
         where (e.posted_at, e.transaction_id, e.line) < (coalesce(after_at, 'infinity'), after_id, after_line)
         order by e.posted_at desc, e.transaction_id desc, e.line desc limit most
    loop
        body := '{"transactionId":"' || entry.transaction_id || '","kind":"' || entry.kind
                || '","amount":"' || tekil.amount_text(entry.amount_minor, money.exponent)
                || '","currency":"' || money.code || '"'
                || tekil.entry_references(merchant, entry.transaction_id, entry.kind, entry.operation_id, is_version_1)
                || ',"postedAt":"' || tekil.utc_text(entry.recorded_at) || '"';
        if not is_version_1 then
            if entry.posted_at < day_began then
                entry_day := tekil.day_containing(entry.posted_at);
                day_began := tekil.day_begins(entry_day);
            end if;
            balance := coalesce(balance, tekil.posted_through(account, entry.posted_at, entry.transaction_id,
                                                              entry.line));
            body := body || ',"day":"' || to_char(entry_day, 'YYYY-MM-DD')
                    || '","figure":"' || tekil.figure_member(entry.figure)
                    || '","balance":"' || tekil.decimal_text(balance, money.exponent) || '"';
            balance := balance - entry.amount_minor;
        end if;
        body := body || '}';
        cursor := entry.transaction_id || '.' || entry.line;
        return next;
    end loop;
    if not found then
        return next;
    end if;
end
$$;
grant execute on function tekil.entries_json to tekil_engine;

-- The JSON members that name what caused an entry. Several merchants may share an account, and each sees only its own
-- operations.
create or replace function tekil.entry_references(merchant bigint, id uuid, kind text, payment uuid,
    is_version_1 boolean) returns text
    language plpgsql stable
as $$
begin
    return concat(
        coalesce((select ',"operationId":"' || p.operation_id || '"'
                         || case when is_version_1 then '' else ',"invoiceId":' || to_json(p.invoice_id) end
                    from tekil.payment p where p.operation_id = payment and p.merchant_id + 0 = merchant),
                 ',"operationId":null'),
        case when kind = 'transfer' then (
            select ',"transferId":"' || m.transfer_id || '"' from tekil.merchant_transfer m
             where m.transfer_id = id and m.merchant_id + 0 = merchant) end,
        case when payment is null then (
            select ',"withdrawalId":"' || n.withdrawal_id || '"' from tekil.withdrawal_posting n
             where n.transaction_id = id
               and (select w.merchant_id from tekil.withdrawal w where w.withdrawal_id = n.withdrawal_id) = merchant)
        end,
        case when kind <> 'charge' and not is_version_1 then (
            select ',"payoutReference":' || to_json(s.reference) from tekil.settlement_posting s
             where s.transaction_id = id and s.merchant_id = merchant) end);
end
$$;

-- The sum of an account's entries up to and including one of them.
create or replace function tekil.posted_through(account bigint, instant timestamptz, id uuid, last_line smallint)
    returns numeric
    language sql stable
as $$
    select tekil.posted_before(account, instant) + sum(e.amount_minor) from tekil.ledger_entry e
     where e.account_id = account and e.posted_at = instant and (e.transaction_id, e.line) <= (id, last_line)
$$;
