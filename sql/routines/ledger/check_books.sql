-- needs: ledger/account_measure
-- One step of the ledger check, if one is due and no other engine is running it: balances against entries and reservations,
-- transactions against zero and, in the last step, debits against credits. It locks nothing that a payment needs. Steps are short,
-- because an open snapshot keeps PostgreSQL from pruning the rows that payments update.
-- An account that differs is summed from its first entry, in one snapshot, before it is reported, since an entry may have
-- committed after its checkpoint.
create or replace function tekil.check_books(instance uuid, cadence interval)
    returns table (open_problems bigint, first_problem text)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    most_transactions constant int := 200000; -- in one check
    turn tekil.books_turn;
    moment timestamptz;
    horizon timestamptz;
    step record;
    compared bigint[] := '{}';
    differing bigint[];
    measures tekil.account_measure[];
    findings record;
    is_last boolean;
    sums jsonb;
begin
    select t.* into turn from tekil.books_turn t where t.next_at <= clock_timestamp() for no key update skip locked;
    if not found then
        return;
    end if;
    moment := clock_timestamp();
    horizon := moment - interval '20 seconds';
    if turn.due is null then
        turn := tekil.begin_books_check(turn, moment);
    end if;
    select * into step from tekil.next_books_step(turn.due[turn.done + 1:], turn.whole, horizon);
    if step.up_to is null then
        compared := step.accounts;
    end if;
    horizon := coalesce(step.up_to, horizon);
    is_last := turn.done + cardinality(compared) = cardinality(turn.due);

    measures := array(select row (m.*)::tekil.account_measure
                        from tekil.measure_accounts(step.accounts, turn.whole, horizon, coalesce(step.up_to, 'infinity')) m);
    differing := array(select m.account_id from unnest(measures) m
                        where step.up_to is null and m.balance <> m.posted and m.since > '-infinity');
    if cardinality(differing) > 0 then
        measures := array(select row (m.*)::tekil.account_measure from unnest(measures) m where m.account_id <> all (differing))
            || array(select row (m.*)::tekil.account_measure from tekil.measure_accounts(differing, differing, horizon, 'infinity') m);
    end if;

    if is_last then
        select coalesce(jsonb_agg(jsonb_build_object('currency', b.currency, 'credit', b.credit::text, 'debit', b.debit::text)
                   order by b.currency), '[]') into sums from tekil.trial_balance() b;
    else -- the last check's differences stay open
        select c.totals into sums from tekil.books_check c order by c.ended_at desc limit 1;
    end if;
    select array_agg(f.kind) filter (where f.kind is not null) as kinds, array_agg(f.subject) filter (where f.kind is not null) as subjects,
           array_agg(f.problem) filter (where f.kind is not null) as problems, max(f.looked_at) as transactions
      into findings
      from tekil.books_findings(measures, horizon, sums, greatest(most_transactions - turn.transactions, 0)::int) f
     where step.up_to is null or coalesce(f.kind, '') not in ('account', 'reserved');
    perform tekil.record_problems(compared, findings.kinds, findings.subjects, findings.problems, moment);

    insert into tekil.account_checkpoint as c (account_id, posted_minor, entries, until, whole_at)
    select m.account_id, m.settled, m.settled_entries, horizon, moment from unnest(measures) m
     where step.up_to is not null or m.since < horizon - interval '10 seconds' order by m.account_id
    on conflict (account_id) do update
       set posted_minor = excluded.posted_minor, entries = excluded.entries, until = excluded.until,
           whole_at = case when c.account_id = any (turn.whole || differing) then excluded.whole_at else c.whole_at end;
    update tekil.books_turn t
       set next_at = clock_timestamp(), done = t.done + cardinality(compared),
           whole = case when step.up_to is null then t.whole else array_remove(t.whole, step.accounts[1]) end,
           entries = t.entries + (select coalesce(sum(m.fresh_entries), 0) from unnest(measures) m),
           transactions = t.transactions + findings.transactions, worked = t.worked + (clock_timestamp() - moment);
    if is_last then
        perform tekil.end_books_check(instance, cadence, sums);
    end if;
    return query select count(*), min(p.kind || ' ' || p.subject || ': ' || p.problem) from tekil.books_problem p;
end
$$;
revoke all on function tekil.check_books(uuid, interval) from public;
grant execute on function tekil.check_books(uuid, interval) to tekil_engine;
