-- needs: ledger/effect_row posting/transaction_row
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
revoke all on function tekil.write_postings from public;
grant execute on function tekil.write_postings to tekil_engine;
