-- Keeps the stored open items of the clearing report up to date.

-- Stores the open items of a batch of changed payments and withdrawals. Returns whether more are queued. One engine does it at a time; readers and the
-- queue's writers never wait for it.
create or replace function tekil.refresh_clearing_items(most int) returns boolean
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    ids constant uuid[] := array(select c.operation_id from tekil.clearing_change c limit most);
begin
    if cardinality(ids) = 0 or not pg_try_advisory_xact_lock('tekil.clearing_open_item'::regclass::oid::bigint) then
        return false;
    end if;
    perform tekil.name_late_withdrawals(ids);
    perform tekil.flag_unsettled_withdrawals(ids);
    perform tekil.post_bank_entries(ids, 'bank statement');
    delete from tekil.clearing_change c where c.operation_id = any (ids);
    delete from tekil.clearing_open_item i where i.operation_id = any (ids);
    insert into tekil.clearing_open_item select * from tekil.payment_clearing_items(ids) union all select * from tekil.withdrawal_clearing_items(ids);
    return cardinality(ids) = most;
end
$$;

-- Queues a payment or a withdrawal in tekil.clearing_change whenever a record behind its open items changes, and keeps tekil.clearing_file.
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
    if exists (select from tekil.clearing_line c where c.line_id = new.line_id) then
        insert into tekil.clearing_change (operation_id) select x from unnest(array[old.payment_id, new.payment_id]) x where x is not null;
    end if;
    return null;
end
$$;
create or replace trigger clearing_change after update of payment_id on tekil.settlement_line_all
    for each row when (new.payment_id is distinct from old.payment_id) execute function tekil.queue_renamed_lines();

-- `changed` are the new rows of an insert or update, or the old rows of an update or delete; the argument is their sign.
create or replace function tekil.follow_clearing_lines() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
begin
    if tg_op = 'DELETE' then -- a foreign key would cost a check for each line
        delete from tekil.unsettled_line u where u.line_id = any (array(select c.line_id from changed c));
    end if;
    with lines as materialized (
        select c.*, coalesce(l.payment_id, l.withdrawal_id) as payment_id, coalesce(l.fee_currency, c.currency) as fee_currency, l.value_date
          from changed c cross join lateral (select x.payment_id, x.withdrawal_id, x.fee_currency, x.value_date
                                               from tekil.settlement_line x where x.line_id = c.line_id offset 0) l),
    queued as (
        insert into tekil.clearing_change (operation_id)
        select distinct l.payment_id from lines l where l.payment_id is not null and l.claimed_minor <> 0)
    insert into tekil.clearing_file as f (file_id, currency, provider_id, net_minor, has_fractions, available_on)
    select l.file_id, m.currency, l.provider_id, tg_argv[0]::int * sum(m.amount_minor), count(l.fraction) > 0, max(l.value_date)
      from lines l
     cross join lateral (values (l.currency, coalesce(l.claimed_minor, 0) - coalesce(l.adjusted_minor, 0) + l.added_minor),
                                (l.fee_currency, -l.fee_minor)) m (currency, amount_minor)
     where m.amount_minor <> 0 group by l.file_id, m.currency, l.provider_id order by l.file_id, m.currency
    on conflict (file_id, currency) do update
       set net_minor = f.net_minor + excluded.net_minor, has_fractions = f.has_fractions or excluded.has_fractions,
           available_on = greatest(f.available_on, excluded.available_on);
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
