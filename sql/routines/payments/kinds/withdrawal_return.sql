-- The bank may return a withdrawal after it has ended, or the provider may pay another amount. Both are new postings.

-- The bank has returned a withdrawal that had ended: reverses what is posted for it, once. A Failed one only keeps the date, which explains a late report that it was paid.
create or replace function tekil.return_withdrawal(id uuid, code text, posted_by text, instance uuid, by_file boolean default false)
    returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    made tekil.withdrawal;
    posted bigint;
begin
    update tekil.withdrawal w set returned_at = moment, return_code = left(code, 64), is_returned_by_file = by_file, version = w.version + 1
     where w.withdrawal_id = id and w.completed_at is not null and w.returned_at is null
    returning * into made;
    if not found then
        update tekil.withdrawal w set is_returned_by_file = false where w.withdrawal_id = id and w.is_returned_by_file and not by_file;
        return;
    end if;
    posted := least(tekil.withdrawn_minor(id), made.amount_minor);
    perform tekil.post_withdrawn(made, gen_random_uuid(), 'withdrawal_return', -posted, posted_by) where posted > 0;
    perform tekil.note_withdrawal(made, case made.status when 'Completed' then 'Returned' end,
        jsonb_build_object('step', 'returned', 'code', made.return_code, 'by', posted_by), instance, moment);
    perform tekil.correct_withdrawal(id, posted_by);
    -- More was booked than has come back. Unless a file lists the larger amount, operators decide which report is right.
    perform tekil.open_subject_cases('{withdrawal_mismatch}', '{null}', array[id], null, array['return ' || made.version],
                array[jsonb_build_object('withdrawalId', id, 'withdrawalStatus', made.status, 'kind', 'withdrawal_return', 'providerId', made.provider_id,
                    'amountMinor', made.amount_minor, 'expectedMinor', posted + rest, 'atRiskMinor', rest, 'currency', made.currency)], instance)
       from tekil.withdrawn_minor(id) rest where rest > 0;
    perform tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c
                                      where c.kind in ('withdrawal_mismatch', 'withdrawal_contradicted') and c.subject = id and c.state = 'open'));
end
$$;
grant execute on function tekil.return_withdrawal to tekil_engine;

-- The provider reports the return of a withdrawal that had ended. If it has paid that twice, only the duplicate may have come back,
-- so the return goes to the case.
create or replace function tekil.observe_return(reported tekil.finish_row, answer text, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    w tekil.withdrawal;
begin
    select * into w from tekil.withdrawal x where x.withdrawal_id = reported.operation_id for no key update;
    if (tekil.reported_withdrawal(w, null, null)).payments <= 1 then
        perform tekil.return_withdrawal(w.withdrawal_id, reported.code, 'engine ' || instance, instance, false);
        return;
    end if;
    perform tekil.open_subject_cases('{withdrawal_contradicted}', '{null}', array[w.withdrawal_id], null,
        array[concat_ws(' ', 'return', reported.reference)],
        array[jsonb_strip_nulls(jsonb_build_object('withdrawalId', w.withdrawal_id, 'withdrawalStatus', w.status, 'proof', 'returned',
            'providerId', w.provider_id, 'providerReference', reported.reference, 'answer', left(answer, 2000),
            'amountMinor', w.amount_minor, 'atRiskMinor', w.amount_minor, 'currency', w.currency))], instance);
    perform tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c
                                      where c.kind = 'withdrawal_contradicted' and c.subject = w.withdrawal_id and c.state = 'open'));
end
$$;
grant execute on function tekil.observe_return to tekil_engine;

-- Completes a withdrawal, or returns it, on the evidence of a settlement file. False: an attempt is open, so it has to wait.
create or replace function tekil.apply_file_outcome(id uuid, is_return boolean, reference text, file bigint, instance uuid) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    posted_by constant text := 'settlement file ' || file;
    decided tekil.finish_row := tekil.decided_row(id, case when is_return then 'Failed' else 'Completed' end);
begin
    if (decided.was in ('Processing', 'Unknown')) is not true then
        perform tekil.return_withdrawal(id, null, posted_by, instance, true) where is_return;
    elsif tekil.may_be_under_way(id, false) then
        return false;
    else
        decided.outcome := case when is_return then 'returned' else 'paid' end;
        decided.code := 'settlement';
        decided.reference := coalesce((select w.provider_reference from tekil.withdrawal w where w.withdrawal_id = id), reference);
        perform tekil.end_operations(array[decided], posted_by, null, clock_timestamp());
        update tekil.withdrawal w set is_returned_by_file = true, return_code = null where w.withdrawal_id = id and is_return;
    end if;
    return true;
end
$$;
grant execute on function tekil.apply_file_outcome to tekil_engine;

-- Posts that the provider has paid more for a withdrawal, or less if the amount is negative. What its account lacks becomes a debt;
-- suspense stands in for a closed account. A return from a file falls on its line's day, and the reversal of a return
-- on the return's. The caller holds the withdrawal.
create or replace function tekil.post_withdrawn(w tekil.withdrawal, transaction_id uuid, kind text, amount_minor bigint, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    clearing constant bigint := tekil.system_account('clearing', w.currency, w.provider_id);
    account constant bigint := (select case a.status when 'open' then a.account_id else tekil.system_account('suspense', w.currency, null) end
                                  from tekil.account a where a.account_id = w.account_id);
    day date;
begin
    if amount_minor > 0 or w.is_returned_by_file then
        day := greatest(
            (select tekil.business_day(max(t.posted_at))
               from tekil.withdrawal_posting p join tekil.ledger_transaction t using (transaction_id)
              where p.withdrawal_id = w.withdrawal_id),
            case when amount_minor < 0 then (select coalesce(max(tekil.day_of_line(l.line_id)), 'infinity')
                                               from tekil.settlement_line_all l
                                              where l.withdrawal_id = w.withdrawal_id) end);
    end if;
    if amount_minor > 0 then
        perform tekil.post_or_owe(transaction_id, kind, account, clearing, amount_minor, posted_by, null, w.withdrawal_id, day);
    else
        perform tekil.post_or_owe(transaction_id, kind, clearing, account, -amount_minor, posted_by, null, w.withdrawal_id, day);
    end if;
    insert into tekil.withdrawal_posting values (transaction_id, w.withdrawal_id);
end
$$;

-- What the ledger says that the provider has paid for a withdrawal, after returns and corrections.
-- The subqueries fix the order: a join may start at the clearing account, and read all its entries.
create or replace function tekil.withdrawn_minor(id uuid) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select coalesce(sum(e.amount_minor), 0) from tekil.ledger_entry e
             where e.transaction_id = any (array(select p.transaction_id from tekil.withdrawal_posting p where p.withdrawal_id = id))
               and (select a.purpose from tekil.account a where a.account_id = e.account_id) = 'clearing');
end
$$;
grant execute on function tekil.withdrawn_minor to tekil_engine;

-- How often the provider has paid and returned a withdrawal, and what it has paid in the end. See tekil.withdrawal_facts for `of_case`.
create or replace function tekil.reported_withdrawal(w tekil.withdrawal, of_case bigint, with_file bigint,
    out payments bigint, out returns bigint, out net_minor bigint)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set jit = off
as $$
begin
    with payment as (select * from tekil.withdrawal_payments(w, of_case, with_file)),
    listed as (select * from tekil.listed_movements(w.withdrawal_id, w.currency, with_file) l where l.is_return),
    event as (select distinct on (f.reference) * from tekil.withdrawal_facts(w, of_case) f where f.kind = 'return' order by f.reference, f.rank desc),
    reported as (
        select e.reference, e.amount_minor, e.rank from event e
        union all
        -- An ordinary return has no case.
        select p.reference, least(p.amount_minor, w.amount_minor), 0 from payment p
         where p.is_main and w.returned_at is not null
           and not exists (select from event e where (e.reference in (select o.reference from payment o where not o.is_main)) is not true)),
    -- A line under an unknown reference stands for one of the reported returns. Only lines can return more payments than there were.
    returned as (
        select l.reference, l.amount_minor from listed l
        union all
        (select r.reference, r.amount_minor from reported r where not exists (select from listed l where l.reference = r.reference) order by r.rank desc
         offset (select count(*) from listed l where not exists (select from payment p where p.reference = l.reference)
                                                 and not exists (select from reported x where x.reference = l.reference))
          limit greatest((select greatest(count(*), 1) from payment) - (select count(*) from listed), 0)))
    -- The return of a declined or unreported payment shows that it was made.
    select p.reported, r.total, p.minor - r.minor + w.amount_minor * least(greatest(p.reported, 1) - p.standing, r.unexplained)
      into payments, returns, net_minor
      from (select count(*) as reported, count(*) filter (where not x.is_declined) as standing,
                   coalesce(sum(x.amount_minor) filter (where not x.is_declined), 0) as minor from payment x) p,
           (select count(*) as total, coalesce(sum(x.amount_minor), 0) as minor,
                   count(*) filter (where not exists (select from payment y where y.reference = x.reference and not y.is_declined)) as unexplained
              from returned x) r;
end
$$;
grant execute on function tekil.reported_withdrawal to tekil_engine;

-- Each payment that the provider has reported for a withdrawal, the first of them as the main one. A reference identifies a payment, and its
-- latest report stands. A settlement line outranks the amount of other reports, and any earlier decline.
create or replace function tekil.withdrawal_payments(w tekil.withdrawal, of_case bigint, with_file bigint)
    returns table (reference text, amount_minor bigint, is_main boolean, is_declined boolean)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set jit = off
as $$
#variable_conflict use_column
declare
    own constant text := (tekil.known_state(w.withdrawal_id)).reference; -- null if operators resolved it and no report has named it
begin
    return query
    with fact as (select * from tekil.withdrawal_facts(w, of_case)),
    paid as (
        select f.reference, f.amount_minor, f.at, f.rank from fact f where f.kind = 'payment'
        union all
        select own, w.amount_minor, '-infinity', 0
         where w.status = 'Completed' or w.returned_at is not null and not exists (select from fact f where f.kind = 'payment' and f.at < w.returned_at)),
    -- A file may have references of its own. A line's reference identifies a payment only if other reports use it too, or if the line was
    -- booked before them: operators can then dismiss their case.
    line as (
        select l.*, (row_number() over (partition by l.reference order by l.at, l.amount_minor) = 1 and (
                   l.reference = own or l.reference in (select f.reference from fact f where f.kind <> 'line')
                   or not exists (select from paid p where p.reference = own) and exists (
                          select from fact f where f.reference = l.reference and f.confirmed_at < all (select p.at from paid p)))) is true as is_named
          from tekil.listed_movements(w.withdrawal_id, w.currency, with_file) l where not l.is_return),
    named as (select p.reference, p.at from paid p where p.reference is not null union all select l.reference, l.at from line l where l.is_named),
    main as (select coalesce((select n.reference from named n order by n.at, n.reference limit 1), '') as reference),
    latest as (
        select distinct on (r.reference) r.*, r.reference = m.reference as is_main, bool_or(r.denied_at is null) over (partition by r.reference) as was_paid
          from main m, lateral (
               select coalesce(p.reference, m.reference) as reference, p.amount_minor, null::timestamptz as denied_at, p.rank from paid p
               union all
               select case when f.reference in (select n.reference from named n) then f.reference else m.reference end, w.amount_minor,
                      case f.kind when 'denial' then f.at else '-infinity' end, f.rank
                 from fact f where f.kind in ('denial', 'unlisted')) r
         order by r.reference, r.rank desc),
    -- The other lines stand for the payments that have no line, and any more of them are further payments.
    unlisted as (
        select r.reference, row_number() over (order by r.denied_at nulls first, r.is_main desc, r.rank) as place
          from latest r where not exists (select from line l where l.is_named and l.reference = r.reference)),
    listed as (
        select l.reference, l.amount_minor, l.at from line l where l.is_named
        union all
        select u.reference, l.amount_minor, l.at
          from (select *, row_number() over (order by x.at, x.reference, x.amount_minor) as place from line x where not x.is_named) l
          left join unlisted u using (place))
    select reference, coalesce(l.amount_minor, r.amount_minor), reference is not distinct from (select m.reference from main m),
           r.denied_at is not null and (l.at > r.denied_at) is not true
      from latest r full join listed l using (reference) where r.was_paid or l.at is not null;
end
$$;
grant execute on function tekil.withdrawal_payments to tekil_engine;

-- The reports in a withdrawal's cases that are in its currency. With `of_case`, those of other open cases are left out, because nobody has
-- confirmed them. A higher rank was confirmed later. Kinds: line | denial | unlisted (its file was voided) | return | payment.
create or replace function tekil.withdrawal_facts(w tekil.withdrawal, of_case bigint)
    returns table (kind text, reference text, amount_minor bigint, at timestamptz, confirmed_at timestamptz, rank bigint)
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return query
    select case when r.facts ? 'lineId' then 'line' when tekil.is_denial(r.facts) then 'denial' when r.facts ->> 'proof' = 'unlisted' then 'unlisted'
                when r.facts ->> 'answer' ~ '"status"\s*:\s*"returned"' then 'return' else 'payment' end,
           r.reference, r.amount_minor, r.at, c.resolved_at, row_number() over (order by c.resolved_at nulls last, r.at, r.truth)
      from tekil.case_report r join tekil.reconciliation_case c using (case_id)
     where r.kind in ('withdrawal_mismatch', 'withdrawal_contradicted') and r.subject = w.withdrawal_id and r.currency = w.currency
       and (c.state <> 'open' or c.case_id = coalesce(of_case, c.case_id));
end
$$;
