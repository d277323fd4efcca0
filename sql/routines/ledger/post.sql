-- The only writer of ledger entries, reservations and balances.
--
-- A posting is a list of effects. An entry credits an account (positive) or debits it (negative), and a transaction's
-- entries sum to zero. A reservation moves money from an account's available balance to its reserved one (negative),
-- or back (positive). So a payment reserves at its accept, and its finish frees that reservation and debits the same
-- amount in one posting. A failure only frees it. Entries are never changed: a correction is a new posting.
--
-- A batch is netted by account, so that a busy account is updated once. Its debits are judged in a loop, under the
-- account's lock. A conditional UPDATE would not do, because each row of a statement sees the same starting balance.
--
-- Locks: accounts in the order of their ids, and as late as possible, because other batches wait for them until the
-- commit. The caller holds the records and the payments.

-- Posts a batch. Effects that only release a reservation have no transaction. With may_decline, each transaction has
-- one negative effect, which its account must cover. The result then has a verdict for each transaction that was not
-- posted, by its id: insufficient_funds or account_closed.
create or replace function tekil.post(transactions tekil.transaction_row[], effects tekil.effect_row[],
    moment timestamptz, may_decline boolean default false) returns jsonb
    language plpgsql
as $$
declare
    -- What becomes available pays the account's debt at once. An advance must not, because it is debited next.
    -- A new reservation frees nothing, and a case's hold is released for its own booking.
    collects constant boolean := (transactions[1]).kind is distinct from 'debt'
                                 and not (may_decline and (effects[1]).part = 'reservation');
begin
    if coalesce(cardinality(effects), 0) = 0 then
        return '{}';
    elsif may_decline then
        return tekil.post_if_covered(transactions, effects, moment, collects);
    end if;

    moment := tekil.write_postings(transactions, effects, moment, may_lack_entries => false);
    if not tekil.move_plain_accounts(effects, collects) then -- the fast path of the next line
        perform tekil.move_accounts(effects, tekil.lock_for_posting(effects), moment, collects);
    end if;
    return '{}';
end
$$;
grant execute on function tekil.post to tekil_engine;

-- Posts a batch at a moment that may be past, and returns the time that it got. It collects no debt, because the
-- caller decides on which day that happens. See dated_postings.sql.
create or replace function tekil.post_backdated(transactions tekil.transaction_row[], effects tekil.effect_row[],
    moment timestamptz) returns timestamptz
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    moment := tekil.write_postings(transactions, effects, moment, may_lack_entries => false);
    if not tekil.move_plain_accounts(effects, collects => false) then
        perform tekil.move_accounts(effects, tekil.lock_for_posting(effects), moment, collects => false);
    end if;
    if moment < transaction_timestamp() then
        perform tekil.note_backdated(effects, moment);
    end if;
    return moment;
end
$$;

-- Posts the transactions whose debits their accounts cover, in the order given, and returns the others' verdicts.
create or replace function tekil.post_if_covered(transactions tekil.transaction_row[], effects tekil.effect_row[],
    moment timestamptz, collects boolean) returns jsonb
    language plpgsql
as $$
declare
    apart bigint[];
    verdicts jsonb;
    declined tekil.effect_row[];
    covered tekil.effect_row[];
begin
    if tekil.move_plain_accounts(effects, collects) then -- the fast path: every debit is covered
        if cardinality(transactions) > 0 then -- the reservations of compact payments have no rows
            moment := tekil.write_postings(transactions, effects, moment, may_lack_entries => true);
        end if;
        return '{}';
    end if;

    -- 1. Lock the accounts, and judge each debit.
    apart := tekil.lock_for_posting(effects);
    verdicts := tekil.decide_debits(effects, apart);
    select array_agg(e) filter (where verdicts ? e.operation_id::text),
           array_agg(e) filter (where not verdicts ? e.operation_id::text)
      into declined, covered from unnest(effects) e;
    if covered is null then
        return verdicts;
    end if;

    -- 2. Write the covered transactions, and move their accounts. Debits of shards were drawn in step 1.
    moment := tekil.write_postings(transactions, covered, moment, may_lack_entries => true);
    perform tekil.move_accounts(
        array(select e from unnest(covered) e where e.amount_minor > 0 or e.account_id <> all (apart)),
        array(select e.account_id from unnest(covered) e where e.amount_minor > 0 and e.account_id = any (apart)),
        moment, collects);

    -- 3. This batch's credits may cover a debit that was declined.
    if array(select e.account_id from unnest(declined) e where e.amount_minor < 0)
       && array(select e.account_id from unnest(covered) e where e.amount_minor > 0) then
        return tekil.post(transactions, declined, clock_timestamp(), may_decline => true);
    end if;
    return verdicts;
end
$$;
grant execute on function tekil.post_if_covered to tekil_engine;

-- Writes a posting's transactions, entries and reservations, and returns their time. If the day of `moment` is being
-- closed, or the clock was set back, that time is the start of the open day, so that a close fails no posting.
-- A transaction whose time is not the true one keeps that in recorded_at.
-- A reservation without a status is a compact payment's, and has no row.
-- No condition here matches a partial index, which a cached plan would scan for every row.
create or replace function tekil.write_postings(transactions tekil.transaction_row[], effects tekil.effect_row[],
    moment timestamptz, may_lack_entries boolean) returns timestamptz
    language plpgsql
as $$
declare
    posted timestamptz;
    recorded timestamptz;
    with_entries tekil.transaction_row[] := transactions;
    opening bigint;
    ending bigint;
    ended bigint;
begin
    -- With this lock taken first, tekil.lock_ledger_until finds every transaction that has read an older calendar.
    lock table tekil.ledger_transaction in row exclusive mode;
    select greatest(moment, c.posts_from) into posted from tekil.ledger_calendar c where c.only_row;
    recorded := case when posted <> moment or posted < transaction_timestamp() then clock_timestamp() end;

    if may_lack_entries then -- "is true" makes it a hashed subplan
        with_entries := array(
            select t from unnest(transactions) t
             where (t.transaction_id in (select e.operation_id from unnest(effects) e where e.part = 'entry')) is true);
    end if;
    with headers as (
        insert into tekil.ledger_transaction (
               transaction_id, kind, operation_id, description, posted_by, posted_at, recorded_at,
               reversal_of)
        select t.transaction_id, t.kind, t.payment_id, t.description, t.posted_by, posted, recorded,
               case t.kind when 'reversal' then t.payment_id end
          from unnest(with_entries) t),
    entries as (
        insert into tekil.ledger_entry (transaction_id, line, account_id, amount_minor, currency, posted_at)
        select e.operation_id, e.line, e.account_id, e.amount_minor, e.currency, posted
          from unnest(effects) e where e.part = 'entry')
    select count(*) filter (where e.reservation_status = 'Active'),
           count(*) filter (where e.reservation_status <> 'Active')
      into opening, ending from unnest(effects) e;

    if opening > 0 then -- nothing is released at expires_at, because time alone is no evidence
        insert into tekil.stored_reservation (
               operation_id, account_id, amount_minor, currency, status,
               created_at, expires_at, holder)
        select e.operation_id, e.account_id, -e.amount_minor, e.currency, 'Active',
               moment, moment + interval '24 hours',
               case (select jsonb_object_agg(t.transaction_id, t.kind) from unnest(transactions) t)
                    ->> e.operation_id::text
                    when 'charge' then 'payment' when 'reversal' then 'refund'
                    when 'withdrawal' then 'withdrawal' when 'hold' then 'case' end
          from unnest(effects) e where e.reservation_status = 'Active';
    end if;
    if ending > 0 then
        update tekil.stored_reservation r
           set status = e.reservation_status, ended_at = greatest(posted, r.created_at), is_indexed = false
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

-- Locks the accounts of these effects in order. Returns those that move apart from their own row: sharded ones, and
-- append-only ones that are only credited. Their rows are locked only against a switch of mode and a closing.
-- If a mode changed before the lock, or a credited account is closed, the batch fails and is tried again.
create or replace function tekil.lock_for_posting(effects tekil.effect_row[]) returns bigint[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moved bigint[];
    drawn bigint[];
    credited bigint[];
    apart bigint[];
begin
    select array_agg(distinct e.account_id),
           coalesce(array_agg(distinct e.account_id) filter (where e.part <> 'entry' or e.amount_minor < 0), '{}'),
           array_agg(distinct e.account_id) filter (where e.part = 'entry' and e.amount_minor > 0)
      into moved, drawn, credited from unnest(effects) e;
    apart := array(select a.account_id from tekil.account a
                    where a.account_id = any (moved) and tekil.moves_apart(a.posting_mode, a.account_id = any (drawn)));

    perform from tekil.account a where a.account_id = any (moved) and a.account_id <> all (apart)
      order by a.account_id for no key update;
    perform from tekil.account a where a.account_id = any (apart) order by a.account_id for key share;

    if exists (select from tekil.account a
                where a.account_id = any (moved)
                  and ((a.account_id = any (apart)) <> tekil.moves_apart(a.posting_mode, a.account_id = any (drawn))
                       or a.status = 'closed' and a.account_id = any (credited))) then
        raise exception 'an account was switched or closed meanwhile' using errcode = '40001';
    end if;
    return apart;
end
$$;
grant execute on function tekil.lock_for_posting to tekil_engine;

-- Whether a posting leaves an account's own row alone. See posting_modes.sql.
create or replace function tekil.moves_apart(posting_mode text, is_drawn boolean) returns boolean
    language sql immutable parallel safe
return posting_mode = 'sharded' or posting_mode = 'append_only' and not is_drawn;
grant execute on function tekil.moves_apart to tekil_engine;

-- The verdicts of a posting. Each locked account takes its debits in arrival order, and declines those that do not fit.
-- Shards are drawn from here. The caller moves the other accounts.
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
    if cardinality(apart) > 1 and (effects[1]).part = 'entry' then -- in one order, or crossing transfers would deadlock
        perform from tekil.account_shard s where s.account_id = any (apart)
          order by s.account_id, s.shard for no key update;
    end if;
    for account in
        select d.*, a.status, a.posting_mode, a.may_overdraw, a.available_minor
          from (select e.account_id, bool_and(e.part = 'reservation') as reserves,
                       array_agg(e.operation_id order by e.ordinality) as ids,
                       array_agg(-e.amount_minor order by e.ordinality) as amounts
                  from unnest(effects) with ordinality e where e.amount_minor < 0 group by e.account_id) d
          left join lateral (select * from tekil.account x where x.account_id = d.account_id offset 0) a on true
         order by d.account_id
    loop
        available := account.available_minor;
        fits := null;
        if account.status = 'open' and account.posting_mode = 'sharded' then
            fits := tekil.draw_from_shards(account.account_id, case when account.reserves then account.ids end,
                                           account.amounts);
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

-- Moves each account by the sum of its effects. The caller has locked them with tekil.lock_for_posting, which returned
-- `apart`. With `collects`, what becomes available pays the account's debt at once.
create or replace function tekil.move_accounts(effects tekil.effect_row[], apart bigint[], moment timestamptz,
    collects boolean default true) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    sharded bigint[];
    missed bigint;
begin
    -- 1. The accounts that keep their balance in their own row.
    with delta as (
        select e.account_id,
               coalesce(sum(e.amount_minor) filter (where e.part = 'entry'), 0)::bigint as posted,
               coalesce(sum(e.amount_minor) filter (where e.part = 'reservation'), 0)::bigint as freed
          from unnest(effects) e where e.account_id <> all (apart) group by e.account_id),
    moved as (
        update tekil.account a
           set available_minor = a.available_minor + d.freed
                                 + case a.normal_side when 'credit' then d.posted else -d.posted end,
               reserved_minor = a.reserved_minor - d.freed
          from delta d cross join lateral tekil.account_row(d.account_id) r
         where a.ctid = r.row_id
        returning 1)
    select (select count(*) from delta) - count(*) into missed from moved;
    if missed <> 0 then
        raise exception 'an account was not locked before it was moved' using errcode = '40001';
    end if;

    -- 2. Append-only accounts get a row for their credits, and sharded ones move their shards.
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

    -- 3. Debts.
    if collects and exists (select from tekil.short_account d
                             where d.account_id = any (array(select e.account_id from unnest(effects) e))) then
        perform tekil.collect_debts(array(select e.account_id from unnest(effects) e));
    end if;
end
$$;
grant execute on function tekil.move_accounts(tekil.effect_row[], bigint[], timestamptz, boolean) to tekil_engine;

-- A transaction for tekil.post. Its effects carry its id. One that only reserves has the kind that it will post later.
create type tekil.transaction_row as (
    transaction_id uuid, kind text, payment_id uuid, description text, posted_by text);

-- One effect of the transaction operation_id. `part` is entry, which has a line number, or reservation, whose status
-- becomes Active, Finalized or Released.
create type tekil.effect_row as (
    operation_id uuid, part text, line smallint, account_id bigint, amount_minor bigint, currency text,
    reservation_status text);

-- The two entries that move an amount from one account to another.
create or replace function tekil.entry_pair(id uuid, debited bigint, credited bigint, amount_minor bigint,
    currency text) returns tekil.effect_row[]
    language sql immutable parallel safe
return array[
    tekil.effect_row(operation_id => id, part => 'entry', line => 1::smallint, account_id => debited,
                     amount_minor => -amount_minor, currency => currency),
    tekil.effect_row(operation_id => id, part => 'entry', line => 2::smallint, account_id => credited,
                     amount_minor => amount_minor, currency => currency)];
grant execute on function tekil.entry_pair to tekil_engine;
