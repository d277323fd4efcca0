-- Every amount in suspense belongs to an open case. The action move_suspense gives it to its owner.

-- Runs at the commit of every transaction that moves a suspense account, so that no posting can leave an entry without a case.
-- By then the bookings that explain the entries are stored too.
create or replace function tekil.follow_suspense() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
begin
    perform tekil.open_suspense_cases(
        new.account_id, least(transaction_timestamp(), (select min(t) from unnest(tekil.backdated_times()) t)));
    -- An entry with any other time needs the whole account to be read.
    perform tekil.open_suspense_cases(new.account_id, '-infinity')
       from tekil.account a
      where a.account_id = new.account_id
        and a.available_minor <> (select coalesce(sum((c.facts ->> 'amountMinor')::bigint), 0) from tekil.reconciliation_case c
                                   where c.kind = 'suspense' and c.state = 'open' and c.currency = a.currency);
    return null;
end
$$;

drop trigger if exists follow_suspense on tekil.account;
create constraint trigger follow_suspense after update of available_minor on tekil.account deferrable initially deferred
    for each row when (new.purpose = 'suspense') execute function tekil.follow_suspense();

-- Gives a case to each entry of a suspense account that was posted at `since` or later and has none. An entry first offsets the
-- open cases of the opposite sign that concern the same payment or reference, as a refund does its extra charge.
create or replace function tekil.open_suspense_cases(account bigint, since timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    entry tekil.ledger_entry;
    origin record;
    other record;
    left_minor bigint;
    share bigint;
    own_subject uuid;
begin
    for entry in select e.* from tekil.ledger_entry e
                  where e.account_id = account and e.posted_at >= since
                    and not exists (select from tekil.suspense_entry s where s.transaction_id = e.transaction_id and s.line = e.line)
                  order by e.posted_at, e.transaction_id, e.line
    loop
        select t.kind, c.case_id, c.kind as case_kind, b.reference, coalesce(p.provider_id, c.provider_id) as provider_id,
               case when p.currency = entry.currency then p.operation_id end as payment,
               array_remove(array[p.operation_id::text, c.subject::text, c.provider_id || ' ' || b.reference,
                   c.provider_id || ' ' || l.provider_ref, c.provider_id || ' ' || l.original_ref], null)
                   || array(select unnest(s.names) from tekil.voided_posting v join tekil.suspense_entry s using (transaction_id)
                             where t.kind = 'void' and t.posted_by = 'request ' || v.request_id) as names
          into origin
          from tekil.ledger_transaction t
          left join tekil.payment p on p.operation_id = t.operation_id
          left join tekil.case_booking b on b.transaction_id = t.transaction_id
          left join tekil.action_request q on q.request_id = tekil.uuid_of(substr(t.posted_by, 9)) and q.kind = 'write_off'
          left join tekil.reconciliation_case c on c.case_id = coalesce(b.case_id, q.object_id::bigint)
          left join tekil.settlement_line l on l.line_id = coalesce(b.line_id, c.line_id)
         where t.transaction_id = entry.transaction_id;
        left_minor := entry.amount_minor;
        for other in select c.case_id, c.at_risk_minor from tekil.reconciliation_case c
                      where c.case_id = any (array(select s.case_id from tekil.suspense_entry s where s.names && origin.names))
                        and c.state = 'open' and c.currency = entry.currency
                        and sign((c.facts ->> 'amountMinor')::numeric) = -sign(entry.amount_minor)
                      order by c.at_risk_minor <> abs(entry.amount_minor), c.case_id
        loop
            share := sign(left_minor) * least(abs(left_minor), other.at_risk_minor);
            perform tekil.assign_suspense(entry, other.case_id, share, origin.names);
            left_minor := left_minor - share;
            exit when left_minor = 0;
        end loop;
        continue when left_minor = 0;
        own_subject := md5('suspense ' || entry.transaction_id || ' ' || entry.line)::uuid;
        perform tekil.open_subject_cases('{suspense}', array[origin.payment], array[own_subject], null, array[entry.transaction_id::text],
            array[jsonb_strip_nulls(jsonb_build_object('transactionId', entry.transaction_id, 'posting', origin.kind,
                'accountId', account, 'sourceCaseId', origin.case_id, 'sourceCaseKind', origin.case_kind,
                'providerId', origin.provider_id, 'providerReference', origin.reference, 'amountMinor', left_minor,
                'atRiskMinor', abs(left_minor), 'currency', entry.currency))], '00000000-0000-0000-0000-000000000000');
        perform tekil.assign_suspense(entry, c.case_id, left_minor, origin.names)
           from tekil.reconciliation_case c where c.kind = 'suspense' and c.subject = own_subject and c.state = 'open';
    end loop;
end
$$;

-- Assigns a share of a suspense entry to a case, and sets the case to what it has left. The caller holds the suspense account.
create or replace function tekil.assign_suspense(entry tekil.ledger_entry, to_case bigint, share_minor bigint, names text[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    left_minor bigint;
begin
    insert into tekil.suspense_entry values (entry.transaction_id, entry.line, to_case, share_minor, names);
    left_minor := (select sum(s.amount_minor) from tekil.suspense_entry s where s.case_id = to_case);
    if left_minor = 0 then
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp() where c.case_id = to_case;
    else
        update tekil.reconciliation_case c
           set at_risk_minor = abs(left_minor),
               facts = c.facts || jsonb_build_object('atRiskMinor', abs(left_minor), 'amountMinor', left_minor)
         where c.case_id = to_case;
    end if;
end
$$;

-- The effect of move_suspense: all or part of a case's money goes to the account that the evidence names, or else to loss.
-- Where suspense was debited, that account or loss is debited instead.
create or replace function tekil.preview_suspense_move(object_id text, amount_minor bigint, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    look tekil.action_look;
    c tekil.reconciliation_case;
    named constant text := evidence ->> 'accountId';
    target bigint;
    moved bigint;
    refunds text[];
    entries tekil.effect_preview[];
begin
    select * into c from tekil.reconciliation_case x where x.case_id = case when object_id ~ '^[0-9]{1,18}$' then object_id::bigint end;
    if not found then
        look.code := 'no_such_object';
        return look;
    end if;
    look.object_id := c.case_id::text;
    look.operation_id := c.operation_id;
    look.object_version := (select count(*) from tekil.suspense_entry s where s.case_id = c.case_id);
    look.amount_minor := coalesce(amount_minor, c.at_risk_minor);
    look.currency := c.currency;
    look.facts := jsonb_build_object('kind', c.kind, 'state', c.state, 'remainsMinor', c.at_risk_minor);
    target := (select a.account_id from tekil.account a where a.account_id = case when named ~ '^[0-9]{1,18}$' then named::bigint end
                  and a.kind <> 'system' and a.status = 'open' and a.currency = c.currency);
    refunds := array(select x.status from tekil.payment p, tekil.extra_charges(p) x
                      where p.operation_id = c.operation_id and x.case_id::text = c.facts ->> 'sourceCaseId');
    look.code := case when c.kind <> 'suspense' or c.state <> 'open' or refunds && '{refunding,refund_unknown}' then 'object_state'
                      when look.amount_minor <= 0 then 'amount_invalid'
                      when look.amount_minor > c.at_risk_minor then 'exceeds'
                      when named is not null and target is null then 'account_unusable' end;
    if look.code is not null then
        return look;
    end if;
    moved := look.amount_minor * sign((c.facts ->> 'amountMinor')::numeric);
    entries := array[row (null, 'entry', case when moved > 0 then 1 else 2 end, null, -moved, c.currency, null, '{"purpose":"suspense"}'),
                     row (null, 'entry', case when moved > 0 then 2 else 1 end, target, moved, c.currency, null, '{"purpose":"loss"}')];
    look.effect := tekil.effect_json(entries) || jsonb_build_object('caseKind', c.kind, 'before', jsonb_build_object('case', 'open'),
        'after', jsonb_build_object('case', case look.amount_minor when c.at_risk_minor then 'resolved' else 'open' end));
    look.warnings := tekil.debt_warning(entries) || case
        when refunds = '{due}' and look.amount_minor = c.at_risk_minor and exists (
             select from tekil.payment p where p.operation_id = c.operation_id and p.status = 'Failed' and p.collection_account_id = target)
            then '["completes_payment"]'
        when 'due' = any (refunds) then '["refund_stays_due"]' else '[]' end::jsonb;
    return look;
end
$$;

-- Posts an approved move_suspense under the request's id.
create or replace function tekil.run_suspense_move(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    accounts constant bigint[] := array(
        select coalesce((e ->> 'accountId')::bigint, tekil.system_account(e ->> 'purpose', held.currency, null))
          from jsonb_array_elements(held.effect -> 'entries') e order by (e ->> 'amountMinor')::bigint);
begin
    perform tekil.post_or_owe(held.request_id, 'suspense', accounts[1], accounts[2], held.amount_minor, posted_by, held.operation_id,
                              held.operation_id, (select tekil.case_day(c, null) from tekil.reconciliation_case c
                                                   where c.case_id = held.object_id::bigint));
    perform tekil.assign_suspense(e, held.object_id::bigint, e.amount_minor, '{}')
       from tekil.ledger_entry e join tekil.account a using (account_id)
      where e.transaction_id = held.request_id and a.purpose = 'suspense';
    perform tekil.correct_case(held.object_id::bigint, posted_by);
    perform tekil.review_refunds_due(held.operation_id);
    perform tekil.review_holds(array(select c.case_id from tekil.reconciliation_case c where c.operation_id = held.operation_id));
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;

-- Suspense equals the sum of its open cases, each entry belongs to cases, and each move was approved. A row names a problem.
create or replace function tekil.verify_suspense() returns table (subject text, problem text)
    language sql stable rows 1
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
    with account as (select * from tekil.account a where a.kind = 'system' and a.purpose = 'suspense'),
    entry as (
        select e.* from account a,
               lateral (select * from tekil.ledger_entry x where x.account_id = a.account_id order by x.posted_at) e),
    suspense_case as (
        select c.*, (select coalesce(sum(s.amount_minor), 0) from tekil.suspense_entry s where s.case_id = c.case_id) as left_minor
          from tekil.reconciliation_case c where c.kind = 'suspense')
    select 'suspense ' || currency, 'is ' || coalesce(a.available_minor, 0) || ', but its open cases sum to ' || coalesce(c.minor, 0)
      from account a
      full join (select x.currency, sum(x.at_risk_minor * sign(x.left_minor)) as minor from suspense_case x
                  where x.state = 'open' group by x.currency) c using (currency)
     where coalesce(a.available_minor, 0) <> coalesce(c.minor, 0)
    union all
    select 'case ' || c.case_id, 'is ' || c.state || ' with ' || c.at_risk_minor || ' at risk, but has ' || c.left_minor || ' in suspense'
      from suspense_case c where abs(c.left_minor) <> case c.state when 'open' then c.at_risk_minor else 0 end
    union all
    select 'transaction ' || e.transaction_id, 'has a suspense entry without a case'
      from entry e
     where e.amount_minor is distinct from (select sum(s.amount_minor) from tekil.suspense_entry s
                                             where s.transaction_id = e.transaction_id and s.line = e.line)
    union all
    select 'transaction ' || t.transaction_id, 'moves suspense without an executed request'
      from entry e,
           lateral (select * from tekil.ledger_transaction x where x.transaction_id = e.transaction_id offset 0) t
     where t.kind = 'suspense' and not exists (
           select from tekil.action_request r
            where r.request_id = t.transaction_id and r.state = 'executed' and r.amount_minor = abs(e.amount_minor))
$$;
grant execute on function tekil.verify_suspense() to tekil_engine;
