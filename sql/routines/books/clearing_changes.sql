-- Keeps the stored open items of the clearing report up to date.

-- Stores the open items of a batch of changed payments and withdrawals. Returns whether more are queued. Readers and
-- the queue's writers never wait for it.
create or replace function tekil.refresh_clearing_items(most int) returns boolean
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    ids constant uuid[] := array(select c.operation_id from tekil.clearing_change c limit most);
    withdrawals uuid[];
begin
    if cardinality(ids) = 0 or not tekil.try_lock_clearing_items() then
        return false;
    end if;
    withdrawals := array(select w.withdrawal_id from tekil.withdrawal w where w.withdrawal_id = any (ids));
    if cardinality(withdrawals) > 0 then
        perform tekil.name_late_withdrawals(withdrawals);
        perform tekil.flag_unsettled_withdrawals(withdrawals);
        perform tekil.post_bank_entries(withdrawals, 'bank statement');
    end if;
    perform tekil.store_clearing_items(ids, withdrawals);
    return cardinality(ids) = most;
end
$$;

-- Replaces the stored items of these queued operations. `withdrawals` are among `ids`. The caller has the lock.
create or replace function tekil.store_clearing_items(ids uuid[], withdrawals uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
begin
    delete from tekil.clearing_change c where c.operation_id = any (ids);
    delete from tekil.clearing_open_item i where i.operation_id = any (ids);
    insert into tekil.clearing_open_item (operation_id, provider_id, currency, kind, reference, amount_minor, since,
           merchant_id, account_id, is_summed)
    select i.operation_id, i.provider_id, i.currency, i.kind, i.reference, i.amount_minor, i.since, i.merchant_id,
           i.account_id, true
      from (select * from tekil.payment_clearing_items(ids)
            union all
            select * from tekil.withdrawal_clearing_items(withdrawals)) i;
end
$$;

-- Stores the items of all queued payments, so that a large void leaves no long queue for readers to recompute.
create or replace function tekil.store_queued_payments() returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    ids uuid[];
begin
    perform pg_advisory_xact_lock('tekil.clearing_open_item'::regclass::oid::bigint);
    for ids in
        select array_agg(q.operation_id)
          from (select c.operation_id, row_number() over () / 5000 as batch
                  from (select x.operation_id from tekil.clearing_change x
                        except select w.withdrawal_id from tekil.withdrawal w) c) q
         group by q.batch
    loop
        perform tekil.store_clearing_items(ids, '{}');
    end loop;
end
$$;

-- One transaction at a time changes the stored items, or it could store an outdated one.
create or replace function tekil.try_lock_clearing_items() returns boolean
    language sql
    return pg_try_advisory_xact_lock('tekil.clearing_open_item'::regclass::oid::bigint);

-- Queues a payment or a withdrawal in tekil.clearing_change whenever a record behind its open items changes.
create or replace function tekil.queue_clearing_change() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    insert into tekil.clearing_change (operation_id) values (new.operation_id);
    return null;
end
$$;
create or replace trigger clearing_change after update of status on tekil.payment
    for each row when (new.source <> 'account' and new.status = 'Completed') execute function tekil.queue_clearing_change();
-- Refunds, disputes, bookings and resolutions all post with their payment's id. A line's fee changes no item, and tekil.post_disputes
-- queues a dispute's.
create or replace trigger clearing_change after insert on tekil.ledger_transaction
    for each row when (new.kind not in ('charge', 'fee') and new.operation_id is not null) execute function tekil.queue_clearing_change();
create or replace trigger clearing_change after update of written_off_minor on tekil.reconciliation_case
    for each row when (new.written_off_minor <> old.written_off_minor) execute function tekil.queue_clearing_change();

create or replace function tekil.queue_withdrawal_change() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    insert into tekil.clearing_change (operation_id) values (new.withdrawal_id);
    return null;
end
$$;

create or replace trigger clearing_change after insert on tekil.withdrawal_posting
    for each row execute function tekil.queue_withdrawal_change();
-- A report may have listed it under this reference already.
create or replace trigger clearing_change after update of provider_reference on tekil.withdrawal
    for each row when (new.provider_reference is distinct from old.provider_reference and new.status <> 'Completed')
    execute function tekil.queue_withdrawal_change();

create or replace function tekil.queue_renamed_lines() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    if new.payment_id is null then -- its claim may be noted by a transaction that still sees the name
        insert into tekil.stray_line (line_id) values (new.line_id) on conflict do nothing;
    end if;
    if exists (select from tekil.clearing_line c where c.line_id = new.line_id) then
        insert into tekil.clearing_change (operation_id) select x from unnest(array[old.payment_id, new.payment_id]) x where x is not null;
    end if;
    return null;
end
$$;
create or replace trigger clearing_change after update of payment_id on tekil.settlement_line_all
    for each row when (new.payment_id is distinct from old.payment_id) execute function tekil.queue_renamed_lines();

-- Ends the open item of each payment that a new line reports in full. Other payments are queued.
create or replace function tekil.end_reported_items() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    has_lock constant boolean := tekil.try_lock_clearing_items();
begin
    with lines as materialized (
        select l.operation_id, i.row_id
          from added c
         cross join lateral (select coalesce(x.payment_id, x.withdrawal_id) as operation_id
                               from tekil.settlement_line x where x.line_id = c.line_id offset 0) l
          left join lateral (
              select min(x.ctid) as row_id from tekil.clearing_open_item x
               where has_lock and x.operation_id = l.operation_id
              having count(*) = 1
                 and bool_and((x.kind, x.currency, x.amount_minor) = ('charge', c.currency, c.claimed_minor))) i on true
         where c.claimed_minor <> 0 and l.operation_id is not null),
    ended as (
        delete from tekil.clearing_open_item i where i.ctid = any (array(select l.row_id from lines l))
        returning i.operation_id)
    insert into tekil.clearing_change (operation_id)
    select l.operation_id from lines l except select e.operation_id from ended e;
    return null;
end
$$;
create or replace trigger clearing_change after insert on tekil.clearing_line
    referencing new table as added for each statement execute function tekil.end_reported_items();

-- Queues the payments and withdrawals of the lines that claim another amount now, or have moved to another file.
create or replace function tekil.queue_changed_lines() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
begin
    with was as (select c.line_id, c.file_id, c.claimed_minor, c.added_minor from earlier c where c.claimed_minor <> 0),
    is_now as (select c.line_id, c.file_id, c.claimed_minor, c.added_minor from later c where c.claimed_minor <> 0)
    insert into tekil.clearing_change (operation_id)
    select distinct l.operation_id
      from ((table was except table is_now) union all (table is_now except table was)) c
     cross join lateral (select coalesce(x.payment_id, x.withdrawal_id) as operation_id
                           from tekil.settlement_line x where x.line_id = c.line_id offset 0) l
     where l.operation_id is not null;
    return null;
end
$$;
create or replace trigger queue_updated after update on tekil.clearing_line
    referencing old table as earlier new table as later for each statement execute function tekil.queue_changed_lines();

-- Keeps the sums of files and of payout groups, and the stray lines. `changed` are the new rows of an insert or update,
-- or the old rows of an update or delete; the argument is their sign.
create or replace function tekil.follow_clearing_lines() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    sign constant int := tg_argv[0];
    nameless bigint[];
begin
    if tg_op = 'DELETE' then -- a foreign key would cost a check for each line
        delete from tekil.unsettled_line u where u.line_id = any (array(select c.line_id from changed c));
        delete from tekil.stray_line s where s.line_id = any (array(select c.line_id from changed c));
    end if;
    with lines as materialized (
        select c.*, l.operation_id, coalesce(l.fee_currency, c.currency) as fee_currency, l.value_date,
               l.is_nameless, k.merchant_no, k.value_date as group_date, k.card_scheme
          from changed c
         cross join lateral (
             select coalesce(x.payment_id, x.withdrawal_id) as operation_id, x.fee_currency, x.value_date, x.other_refs,
                    tekil.is_nameless(x.kind, x.payment_id, x.withdrawal_id) as is_nameless
               from tekil.settlement_line x where x.line_id = c.line_id offset 0) l
         cross join lateral tekil.line_group(c.reference, c.payout_id, l.other_refs, l.value_date) k),
    queued as (
        insert into tekil.clearing_change (operation_id)
        select distinct l.operation_id from lines l
         where tg_op = 'DELETE' and l.operation_id is not null and l.claimed_minor <> 0),
    grouped as (
        insert into tekil.clearing_group as g (provider_id, file_id, currency, reference, merchant_no, value_date,
               card_scheme, line_payout_id, payout_id, net_minor, fraction, fraction_lines)
        select l.provider_id, l.file_id, l.currency, l.reference, l.merchant_no, l.group_date, l.card_scheme,
               l.payout_id, l.payout_id, sign * sum(l.net_minor), sign * coalesce(sum(l.fraction), 0),
               sign * count(l.fraction)
          from lines l where l.is_summed group by 1, 2, 3, 4, 5, 6, 7, 8 order by 2, 3, 4, 5, 6, 7, 8
        on conflict on constraint clearing_group_key do update
           set net_minor = g.net_minor + excluded.net_minor, fraction = g.fraction + excluded.fraction,
               fraction_lines = g.fraction_lines + excluded.fraction_lines),
    filed as (
        insert into tekil.clearing_file as f (file_id, currency, provider_id, net_minor, has_fractions, available_on)
        select l.file_id, m.currency, l.provider_id, sign * sum(m.amount_minor), count(l.fraction) > 0,
               max(l.value_date)
          from lines l
         cross join lateral (
             values (l.currency, coalesce(l.claimed_minor, 0) - coalesce(l.adjusted_minor, 0) + l.added_minor),
                    (l.fee_currency, -l.fee_minor)) m (currency, amount_minor)
         where m.amount_minor <> 0 group by l.file_id, m.currency, l.provider_id order by l.file_id, m.currency
        on conflict (file_id, currency) do update
           set net_minor = f.net_minor + excluded.net_minor, has_fractions = f.has_fractions or excluded.has_fractions,
               available_on = greatest(f.available_on, excluded.available_on))
    select array_agg(l.line_id) into nameless from lines l where l.is_nameless;
    perform tekil.list_stray_lines(nameless) where sign = 1 and nameless is not null;
    return null;
end
$$;
create or replace trigger add_inserted after insert on tekil.clearing_line
    referencing new table as changed for each statement execute function tekil.follow_clearing_lines('1');
create or replace trigger add_updated after update on tekil.clearing_line
    referencing new table as changed for each statement execute function tekil.follow_clearing_lines('1');
create or replace trigger subtract_updated after update on tekil.clearing_line
    referencing old table as changed for each statement execute function tekil.follow_clearing_lines('-1');
create or replace trigger subtract_deleted after delete on tekil.clearing_line
    referencing old table as changed for each statement execute function tekil.follow_clearing_lines('-1');
