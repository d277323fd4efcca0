-- Matches any number of payouts in a pass of many transactions, with the results of tekil.settle_payouts.
-- Each rule compares all candidates at once, so no rival is outside a batch. Its fits are stored, and booked in
-- batches. The pass starts over when its evidence changes.
-- Locks: the row of tekil.payout_pass, then payouts in order. Only the first transaction locks all candidates.

-- Books or postpones about `most` payouts, and counts the outcomes. A row 'more' asks for another call.
create or replace function tekil.match_payouts(instance uuid, most int) returns setof tekil.settlement_count
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    pass tekil.payout_pass;
    outcomes text[];
begin
    if not exists (select from tekil.payout_pass s where s.began_at is not null) then
        if not exists (select from tekil.payout p where p.next_at <= (select clock_timestamp())) then
            return;
        elsif not exists (select from tekil.payout p where p.next_at is not null offset most) then
            return query select * from tekil.settle_payouts(instance, null);
            return;
        end if;
    end if;
    select * into pass from tekil.payout_pass for no key update skip locked;
    if not found then
        return; -- another engine is at work
    end if;
    -- A payout that has become due since is a new rival, or has a new statement.
    if pass.began_at is null
       or exists (select from tekil.payout p
                   where p.next_at > pass.began_at and p.next_at <= (select clock_timestamp())) then
        if not tekil.begin_payout_pass() then
            return;
        end if;
    end if;
    outcomes := case when tekil.plan_payout_fits() then tekil.book_planned_fits(instance, most)
                     else tekil.review_payout_candidates(instance, most) end;
    if not exists (select from tekil.payout_candidate) then
        perform tekil.end_payout_pass();
    end if;
    return query select 'consequence', o.outcome, count(*) from unnest(outcomes) o (outcome) group by o.outcome
                 union all values ('looked', null, most::bigint), ('more', null, 1);
end
$$;
grant execute on function tekil.match_payouts(uuid, int) to tekil_engine;

-- Replaces the pass with one over all due payouts and their rivals. False if there is none.
create or replace function tekil.begin_payout_pass() returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    candidates constant uuid[] := tekil.lock_payout_candidates(null);
begin
    perform tekil.end_payout_pass();
    if cardinality(candidates) = 0 then
        return false;
    end if;
    perform tekil.note_payout_candidates(candidates);
    update tekil.payout_pass set began_at = clock_timestamp(), step = 0;
    return true;
end
$$;

-- Discards the rest of the pass. Its payouts are still due.
create or replace function tekil.end_payout_pass() returns void
    language sql
    set search_path = pg_catalog
as $$
    delete from tekil.planned_fit;
    delete from tekil.payout_candidate;
    update tekil.payout_pass set began_at = null where began_at is not null;
$$;

-- Runs the next rules over all candidates, until a sure fit waits to be booked. After the last rule it proposes the
-- doubtful fits, and returns false. A rule that found a sure fit runs again, since fewer rivals are left then.
create or replace function tekil.plan_payout_fits() returns boolean
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    next_step constant int := (select s.step from tekil.payout_pass s);
    candidates uuid[];
    fits tekil.payout_fit[];
    has_sure boolean := exists (select from tekil.planned_fit f where f.is_sure);
begin
    if has_sure or next_step > tekil.last_payout_step() then
        return has_sure;
    end if;
    candidates := array(select c.payout_id from tekil.payout_candidate c order by c.payout_id);
    for this_step in next_step .. tekil.last_payout_step() loop
        fits := tekil.fit_payouts(this_step, candidates);
        has_sure := exists (select from unnest(fits) f where f.is_sure);
        insert into tekil.planned_fit (payouts, deposits, rule, is_sure)
        select f.payouts, f.deposits, f.rule, f.is_sure from unnest(fits) f where f.is_sure = has_sure;
        if has_sure then
            update tekil.payout_pass set step = this_step;
            return true;
        end if;
    end loop;
    update tekil.payout_pass set step = tekil.last_payout_step() + 1;
    perform tekil.propose_payout_fits(array(select row(f.payouts, f.deposits, f.rule, f.is_sure)::tekil.payout_fit
                                              from tekil.planned_fit f order by f.fit_no));
    return false;
end
$$;

-- Books the next sure fits, up to the one that reaches `most` payouts, and returns their outcomes.
-- Ends the pass instead if a payout has changed, a bank entry is taken or a fit was refused meanwhile.
create or replace function tekil.book_planned_fits(instance uuid, most int) returns text[]
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    fits tekil.payout_fit[];
    ids uuid[];
    outcomes text[];
begin
    with head as (
        select f.fit_no, sum(cardinality(f.payouts)) over (order by f.fit_no) - cardinality(f.payouts) as before
          from (select * from tekil.planned_fit x where x.is_sure order by x.fit_no limit most) f),
    taken as (
        delete from tekil.planned_fit f
         where f.is_sure and f.fit_no = any (array(select h.fit_no from head h where h.before < most))
        returning f.*)
    select array_agg(row(t.payouts, t.deposits, t.rule, t.is_sure)::tekil.payout_fit order by t.fit_no) into fits
      from taken t;
    ids := array(select unnest(f.payouts) from unnest(fits) f);
    if not tekil.take_payout_candidates(ids)
       or exists (select from unnest(fits) f cross join lateral unnest(f.deposits) d (line_id)
                   where not tekil.is_open_entry(d.line_id)
                      or exists (select from tekil.settlement_proposal r
                                  where r.line_id = d.line_id and r.payouts && f.payouts and r.payouts is not null
                                    and r.outcome = 'refused')) then
        perform tekil.end_payout_pass();
        return '{}';
    end if;
    outcomes := tekil.book_arrivals(fits, 'engine ' || instance, instance);
    perform tekil.note_payout_candidates(ids);
    return outcomes;
end
$$;

-- Postpones the `most` candidates that have been due the longest, and returns the kinds of their new cases.
-- Ends the pass instead if one of them has changed.
create or replace function tekil.review_payout_candidates(instance uuid, most int) returns text[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    ids constant uuid[] := array(
        select c.payout_id from tekil.payout_candidate c order by c.due_at, c.payout_id limit most);
begin
    if not tekil.take_payout_candidates(ids) then
        perform tekil.end_payout_pass();
        return '{}';
    end if;
    return tekil.review_unmatched_payouts(ids, instance);
end
$$;

-- Adds those of these locked payouts that are open to the pass.
create or replace function tekil.note_payout_candidates(payout_ids uuid[]) returns void
    language sql
    set search_path = pg_catalog
    set jit = off
as $$
    insert into tekil.payout_candidate (payout_id, due_at, fingerprint)
    select p.payout_id, p.next_at, tekil.payout_fingerprint(p.payout_id)
      from tekil.payout p where p.payout_id = any (payout_ids) and p.next_at is not null
$$;

-- Locks these payouts and removes them from the pass. False if one has changed since it was added.
create or replace function tekil.take_payout_candidates(payout_ids uuid[]) returns boolean
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    is_unchanged boolean;
begin
    perform from tekil.payout p where p.payout_id = any (payout_ids) order by p.payout_id for no key update;
    with taken as (delete from tekil.payout_candidate c where c.payout_id = any (payout_ids) returning c.*)
    select bool_and(t.fingerprint is not distinct from tekil.payout_fingerprint(t.payout_id)) into is_unchanged
      from taken t;
    return is_unchanged is not false;
end
$$;

-- A hash of a payout and its matches; null if it was deleted. A statement or a trace id changes it through next_at.
create or replace function tekil.payout_fingerprint(payout uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
    set timezone = 'UTC'
as $$
begin
    return (select md5(jsonb_build_array(p, s)::text)
              from tekil.payout p join tekil.payout_standing s using (payout_id)
             where p.payout_id = payout_fingerprint.payout);
end
$$;
