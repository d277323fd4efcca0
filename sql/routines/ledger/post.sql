-- The only writer of entries, reservations and balances.

-- The one posting routine: writes entries and reservations, and moves balances. The caller holds the records and payments; accounts
-- are locked here, in their order. What becomes available pays the account's debt at once.
-- With may_decline, each transaction has one negative effect, which its account must cover, in the order given. Otherwise all are
-- posted, and effects that only release a reservation have no transaction.
-- Returns the verdicts by transaction id: insufficient_funds or account_closed, with nothing written; no entry if it was posted.
create or replace function tekil.post(transactions tekil.transaction_row[], effects tekil.effect_row[], moment timestamptz,
    may_decline boolean default false) returns jsonb
    language plpgsql
as $$
declare
    -- An advance is debited next, a new reservation frees nothing, and a case's hold is released for its booking.
    collects constant boolean := (transactions[1]).kind is distinct from 'debt' and not (may_decline and (effects[1]).part = 'reservation');
    apart bigint[];
    verdicts jsonb;
    declined tekil.effect_row[];
begin
    if coalesce(cardinality(effects), 0) = 0 then
        return '{}';
    elsif not may_decline then
        moment := tekil.write_postings(transactions, effects, moment, may_decline);
        -- Last, because other batches wait for these locks until the commit.
        if not tekil.move_plain_accounts(effects, collects) then
            perform tekil.move_accounts(effects, tekil.lock_for_posting(effects), moment, collects);
        end if;
        return '{}';
    elsif tekil.move_plain_accounts(effects, collects) then
        if cardinality(transactions) > 0 then -- the reservations of compact payments have no rows
            moment := tekil.write_postings(transactions, effects, moment, may_decline);
        end if;
        return '{}';
    end if;

    apart := tekil.lock_for_posting(effects);
    verdicts := tekil.decide_debits(effects, apart);
    select array_agg(e) filter (where verdicts ? e.operation_id::text), array_agg(e) filter (where not verdicts ? e.operation_id::text)
      into declined, effects from unnest(effects) e;
    if effects is null then
        return verdicts;
    end if;
    moment := tekil.write_postings(transactions, effects, moment, may_decline);
    perform tekil.move_accounts(array(select e from unnest(effects) e where e.amount_minor > 0 or e.account_id <> all (apart)),
        array(select e.account_id from unnest(effects) e where e.amount_minor > 0 and e.account_id = any (apart)), moment, collects);
    if array(select e.account_id from unnest(declined) e where e.amount_minor < 0)
       && array(select e.account_id from unnest(effects) e where e.amount_minor > 0) then -- this batch's credits may cover them
        return tekil.post(transactions, declined, clock_timestamp(), true);
    end if;
    return verdicts;
end
$$;
grant execute on function tekil.post to tekil_engine;

-- Writes the rows of tekil.post, and returns their time. A reservation without a status is a compact payment's, and has no row.
-- If the day of `moment` is being closed, or the clock was set back, that time is the start of the open day, so a close fails no posting.
-- No condition matches a partial index, which a cached plan would scan for every row.
create or replace function tekil.write_postings(transactions tekil.transaction_row[], effects tekil.effect_row[], moment timestamptz,
    may_lack_entries boolean) returns timestamptz
    language plpgsql
as $$
declare
    posted timestamptz;
    with_entries tekil.transaction_row[] := transactions;
    opening bigint;
    ending bigint;
    ended bigint;
begin
    -- Taking this lock before reading the calendar lets tekil.lock_ledger_until find every transaction that has read an older one.
    lock table tekil.ledger_transaction in row exclusive mode;
    select greatest(moment, c.posts_from) into posted from tekil.ledger_calendar c where c.only_row;
    if may_lack_entries then -- "is true" makes it a hashed subplan
        with_entries := array(select t from unnest(transactions) t
                               where (t.transaction_id in (select e.operation_id from unnest(effects) e where e.part = 'entry')) is true);
    end if;
    with headers as (
        insert into tekil.ledger_transaction (transaction_id, kind, operation_id, reversal_of, description, posted_by, posted_at)
        select t.transaction_id, t.kind, t.payment_id, case t.kind when 'reversal' then t.payment_id end, t.description, t.posted_by, posted
          from unnest(with_entries) t),
    entries as (
        insert into tekil.ledger_entry (transaction_id, line, account_id, amount_minor, currency, posted_at)
        select e.operation_id, e.line, e.account_id, e.amount_minor, e.currency, posted from unnest(effects) e where e.part = 'entry')
    select count(*) filter (where e.reservation_status = 'Active'), count(*) filter (where e.reservation_status <> 'Active')
      into opening, ending from unnest(effects) e;
    if opening > 0 then
        insert into tekil.stored_reservation (operation_id, holder, account_id, amount_minor, currency, status, created_at, expires_at)
        select e.operation_id, case (select jsonb_object_agg(t.transaction_id, t.kind) from unnest(transactions) t) ->> e.operation_id::text
                   when 'charge' then 'payment' when 'reversal' then 'refund' when 'withdrawal' then 'withdrawal' when 'hold' then 'case' end,
               e.account_id, -e.amount_minor, e.currency, 'Active', moment, moment + interval '24 hours'
          from unnest(effects) e where e.reservation_status = 'Active';
    end if;
    if ending > 0 then
        update tekil.stored_reservation r set status = e.reservation_status, ended_at = posted, is_indexed = false
          from unnest(effects) e
         where e.reservation_status <> 'Active' and r.operation_id = e.operation_id and r.ended_at is null
           and (r.account_id, r.amount_minor) is not distinct from (e.account_id, e.amount_minor);
        get diagnostics ended = row_count;
        if ended <> ending then
            raise exception 'a reservation is not as its effect says' using errcode = 'P0001';
        end if;
    end if;
    return posted;
end
$$;
grant execute on function tekil.write_postings to tekil_engine;

-- Locks the accounts of these effects in order. Returns those that move outside their own row: sharded ones, and append-only ones that
-- are only credited. Their rows are locked only against a switch of mode and a closing. If a mode changed before the lock, or a credited
-- account is closed, this is a serialization failure, and the batch is tried again.
create or replace function tekil.lock_for_posting(effects tekil.effect_row[]) returns bigint[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moved constant bigint[] := array(select distinct e.account_id from unnest(effects) e);
    drawn constant bigint[] := array(select distinct e.account_id from unnest(effects) e where e.part <> 'entry' or e.amount_minor < 0);
    apart constant bigint[] := array(select a.account_id from tekil.account a where a.account_id = any (moved)
                                        and (a.posting_mode = 'sharded' or a.posting_mode = 'append_only' and a.account_id <> all (drawn)));
begin
    perform from tekil.account a where a.account_id = any (moved) and a.account_id <> all (apart) order by a.account_id for no key update;
    perform from tekil.account a where a.account_id = any (apart) order by a.account_id for key share;
    if exists (select from tekil.account a where a.account_id = any (moved) and (
           (a.account_id = any (apart)) <> (a.posting_mode = 'sharded' or a.posting_mode = 'append_only' and a.account_id <> all (drawn))
           or a.status = 'closed' and a.account_id in (select e.account_id from unnest(effects) e where e.part = 'entry' and e.amount_minor > 0))) then
        raise exception 'an account was switched or closed meanwhile' using errcode = '40001';
    end if;
    return apart;
end
$$;
grant execute on function tekil.lock_for_posting to tekil_engine;

-- Returns the verdicts of tekil.post. Each locked account takes its debits in arrival order, and declines only those that do not fit.
-- Shards are drawn from here; the caller moves the other accounts.
create or replace function tekil.decide_debits(effects tekil.effect_row[], apart bigint[]) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    account record;
    available bigint;
    fits boolean[];
    verdicts text[] := '{}';
begin
    if cardinality(apart) > 1 and (effects[1]).part = 'entry' then -- in one order, so that crossing transfers cannot deadlock
        perform from tekil.account_shard s where s.account_id = any (apart) order by s.account_id, s.shard for no key update;
    end if;
    for account in
        select d.*, a.status, a.posting_mode, a.may_overdraw, a.available_minor
          from (select e.account_id, bool_and(e.part = 'reservation') as reserves, array_agg(e.operation_id order by e.ordinality) as ids,
                       array_agg(-e.amount_minor order by e.ordinality) as amounts
                  from unnest(effects) with ordinality e where e.amount_minor < 0 group by e.account_id) d
          left join lateral (select * from tekil.account x where x.account_id = d.account_id offset 0) a on true
         order by d.account_id
    loop
        available := account.available_minor;
        fits := null;
        if account.status = 'open' and account.posting_mode = 'sharded' then
            fits := tekil.draw_from_shards(account.account_id, case when account.reserves then account.ids end, account.amounts);
        elsif account.posting_mode = 'append_only' then
            perform tekil.fold_account(account.account_id);
            available := (select a.available_minor from tekil.account a where a.account_id = account.account_id);
        end if;
        for i in 1 .. cardinality(account.ids) loop
            if account.status is distinct from 'open' then
                verdicts := verdicts || array[account.ids[i]::text, 'account_closed'];
            elsif coalesce(fits[i], account.may_overdraw or account.amounts[i] <= available) then
                available := available - account.amounts[i];
            else
                verdicts := verdicts || array[account.ids[i]::text, 'insufficient_funds'];
            end if;
        end loop;
    end loop;
    return jsonb_object(verdicts);
end
$$;
grant execute on function tekil.decide_debits to tekil_engine;

-- Moves accounts by the netted deltas of effects, each as its posting mode wants it; `apart` is what tekil.lock_for_posting
-- told, and the caller holds its locks. What becomes available pays the account's debt at once, unless `collects` is false.
create or replace function tekil.move_accounts(effects tekil.effect_row[], apart bigint[], moment timestamptz,
    collects boolean default true) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    sharded bigint[];
    missed bigint;
begin
    with delta as (
        select e.account_id,
               coalesce(sum(e.amount_minor) filter (where e.part = 'entry'), 0)::bigint as posted,
               coalesce(sum(e.amount_minor) filter (where e.part = 'reservation'), 0)::bigint as freed
          from unnest(effects) e where e.account_id <> all (apart) group by e.account_id),
    moved as (
        update tekil.account a
           set available_minor = a.available_minor + d.freed + case a.normal_side when 'credit' then d.posted else -d.posted end,
               reserved_minor = a.reserved_minor - d.freed
          from delta d cross join lateral tekil.account_row(d.account_id) r
         where a.ctid = r.row_id
        returning 1)
    select (select count(*) from delta) - count(*) into missed from moved;
    if missed <> 0 then
        raise exception 'an account was not locked before it was moved' using errcode = '40001';
    end if;

    if cardinality(apart) > 0 then
        insert into tekil.unfolded_credit (account_id, amount_minor, posted_at)
        select e.account_id, sum(e.amount_minor)::bigint, moment
          from unnest(effects) e join tekil.account a on a.account_id = e.account_id
         where e.account_id = any (apart) and a.posting_mode = 'append_only' group by e.account_id;
        sharded := array(select a.account_id from tekil.account a
                          where a.account_id = any (apart) and a.posting_mode = 'sharded');
        if cardinality(sharded) > 0 then
            perform tekil.move_shards(effects, sharded);
        end if;
    end if;
    if collects and exists (select from tekil.short_account d where d.account_id = any (array(select e.account_id from unnest(effects) e))) then
        perform tekil.collect_debts(array(select e.account_id from unnest(effects) e));
    end if;
end
$$;
grant execute on function tekil.move_accounts(tekil.effect_row[], bigint[], timestamptz, boolean) to tekil_engine;

-- A transaction for tekil.post. Its effects carry its id. One that only reserves has the kind that it will post later.
create type tekil.transaction_row as (
    transaction_id uuid, kind text, payment_id uuid, description text, posted_by text);

-- The shape that every effect function returns and tekil.post takes.
create type tekil.effect_row as (
    operation_id uuid, part text, line smallint, account_id bigint, amount_minor bigint, currency text,
    reservation_status text);
