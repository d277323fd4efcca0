-- needs: posting/posting_time ledger/effect_row ledger/apply_effects
-- Writes what effect functions returned: reservations end, accounts move by netted deltas, entries are posted.
-- The caller holds the records and payments, which guard their reservations. Accounts are locked here, in their order.
-- No condition is one that a partial index has: such an index looks small, and read whole a row it is not.
create or replace function tekil.post_effects(effects tekil.effect_row[], transaction_kind text, posted_by text,
    posted_at timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    missing bigint;
begin
    posted_at := tekil.posting_time(posted_at);
    with ended as (
        update tekil.stored_reservation r
           set status = e.reservation_status, ended_at = posted_at, is_indexed = false
          from unnest(effects) e
         where e.part = 'reservation' and r.operation_id = e.operation_id and r.ended_at is null
           and (r.account_id, r.amount_minor) is not distinct from (e.account_id, e.amount_minor)
        returning 1)
    select count(*) - (select count(*) from ended) into missing from unnest(effects) e where e.part = 'reservation';
    if missing <> 0 then
        raise exception 'a reservation is not as its effect says' using errcode = 'P0001';
    end if;

    -- A refund's effects carry its own id; what they reverse is its payment's transaction. A write-off or a withdrawal has no payment.
    with posted as (
        insert into tekil.ledger_transaction (transaction_id, kind, operation_id, reversal_of, posted_by, posted_at)
        select e.operation_id, transaction_kind, case when transaction_kind not in ('write_off', 'withdrawal') then coalesce(f.payment_id, e.operation_id) end,
               f.payment_id, posted_by, posted_at
          from (select distinct x.operation_id from unnest(effects) x where x.part = 'entry' order by 1) e
          cross join lateral (select case when transaction_kind = 'reversal' then
              (select r.operation_id from tekil.refund r where r.refund_id = e.operation_id) end as payment_id offset 0) f)
    insert into tekil.ledger_entry (transaction_id, line, account_id, amount_minor, currency, posted_at)
    select e.operation_id, e.line, e.account_id, e.amount_minor, e.currency, posted_at
      from unnest(effects) e where e.part = 'entry';

    -- Last, because other batches wait for these locks until the commit.
    perform tekil.apply_effects(effects, posted_at);
end
$$;
revoke all on function tekil.post_effects(tekil.effect_row[], text, text, timestamptz) from public;
grant execute on function tekil.post_effects(tekil.effect_row[], text, text, timestamptz) to tekil_engine;
