-- What an action changes besides its entries is found by executing it and rolling back, so no rule is written twice.
--
-- The result is no part of the effect's hash: it binds nobody, and cannot make a request stale.
--
-- Locks: those of the real execution, in its order. The rollback releases them before the statement returns, so an
-- operator's connection never keeps one. A dry run waits less than deadlock_timeout, and so yields to payments.

-- {"changes": […]} as tekil.changes_between lists them, or {"changesProblem": …}: too_many, or unavailable, which may
-- pass. An action that calls a provider is followed until the provider has confirmed it.
create or replace function tekil.dry_run(kind text, object_id text, amount_minor bigint, evidence jsonb,
    reason_code text, me tekil.operator) returns jsonb
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    look tekil.action_look;
    item record;
    result jsonb;
    changes jsonb := '[]';
begin
    if (select k.object from tekil.action_kind k where k.kind = dry_run.kind)
       in ('day', 'limit', 'operator', 'merchant', 'provider', 'webhook', 'channel') then
        return '{"changes":[]}'; -- these change only what their effect lists
    elsif tekil.is_too_large_to_try(kind, object_id, evidence) then
        return '{"changesProblem":"too_many"}';
    end if;
    look := tekil.look_at_action(kind, object_id, amount_minor, evidence);
    if look.code is not null then
        return '{"changesProblem":"unavailable"}';
    elsif jsonb_array_length(look.effect -> 'ends') > tekil.most_tried_operations() then
        return '{"changesProblem":"too_many"}';
    elsif not look.effect ? 'bulk' then
        return tekil.try_and_roll_back(kind, look, evidence, reason_code, me, look.effect);
    end if;
    -- One item at a time, as engines do, which keeps account locks short.
    for item in select * from tekil.trial_items(kind, look) loop
        look := tekil.look_at_action(item.kind, item.operation_id::text, item.amount_minor, '{}');
        continue when look.code is not null;
        result := tekil.try_and_roll_back(item.kind, look, '{}', null, me, '{}');
        if not result ? 'changes' then
            return result;
        end if;
        changes := changes || (result -> 'changes');
    end loop;
    return jsonb_build_object('changes', changes);
end
$$;

-- The dry run of one action. Its changes leave out the entries that the effect `shown` has.
create or replace function tekil.try_and_roll_back(kind text, look tekil.action_look, evidence jsonb, reason_code text,
    me tekil.operator, shown jsonb) returns jsonb
    language plpgsql
    set search_path = pg_catalog
    set lock_timeout = '300ms'
as $$
declare
    pending_cases constant bigint[] := array(
        select c.case_id from tekil.reconciliation_case c where c.state = 'open' or c.is_refund_due);
    held tekil.action_request;
    cases bigint[];
    operations uuid[];
    after tekil.observation[];
begin
    begin
        held := tekil.trial_request(kind, look, evidence, reason_code, me);
        operations := tekil.try_action(held);
        update tekil.action_request r set state = 'executed' where r.request_id = held.request_id and r.state = 'stale';
        set constraints all immediate; -- holds and suspense cases follow at the commit
        cases := tekil.own_cases(pending_cases);
        operations := tekil.own_operations(operations, cases);
        after := tekil.observe(operations, cases) || tekil.own_events(operations) || tekil.further_entries(shown);
        raise sqlstate 'TKDRY';
    exception
        when sqlstate 'TKDRY' then
            null;
        when others then
            return jsonb_build_object('changesProblem', 'unavailable', 'changesSqlState', sqlstate);
    end;
    return jsonb_build_object('changes', tekil.changes_between(tekil.observe(operations, cases), after));
end
$$;

-- Whether a dry run would take too long: it has too many operations, or a file of over 1,000 lines.
create or replace function tekil.is_too_large_to_try(kind text, object_id text, evidence jsonb) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select case when kind in ('apply_settlement', 'void_settlement') then exists (
                    select from tekil.settlement_file f
                     where f.file_id = case when object_id ~ '^[0-9]{1,18}$' then object_id::bigint end
                       and f.read_count > 1000)
                when jsonb_typeof(evidence -> 'references') = 'array'
                then jsonb_array_length(evidence -> 'references') > tekil.most_tried_operations()
                else false end
$$;

-- The most operations that one dry run resolves.
create or replace function tekil.most_tried_operations() returns int
    language sql immutable parallel safe
    return 30;

-- The request that a dry run executes. It is stored as ended, so that it cannot collide with an open one.
create or replace function tekil.trial_request(kind text, look tekil.action_look, evidence jsonb, reason_code text,
    me tekil.operator) returns tekil.action_request
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    moment constant timestamptz := clock_timestamp();
    held tekil.action_request;
begin
    if trial_request.kind = 'send_withdrawal' then -- its request has the withdrawal's id
        select * into strict held from tekil.action_request r where r.request_id = look.object_id::uuid;
        held.lease_holder := held.request_id;
        return held;
    end if;
    insert into tekil.action_request (request_id, kind, object_id, operation_id, object_version, effect, effect_hash,
        amount_minor, currency, reason_code, reason, evidence, requested_by, requested_oid, deciders_needed, state,
        refund_id, created_at, updated_at, expires_at, ended_at)
    select gen_random_uuid(), r.kind, look.object_id, look.operation_id, look.object_version, look.effect,
           look.effect_hash, look.amount_minor, look.currency, r.code, 'dry run',
           coalesce(trial_request.evidence, '{}'), me.operator_id, me.login_oid, 1, 'stale',
           case when r.kind in ('reverse_payment', 'refund_charge') then gen_random_uuid() end,
           moment, moment, moment, moment
      from tekil.action_reason r where r.kind = trial_request.kind
     order by r.code is distinct from trial_request.reason_code, r.code <> 'other' limit 1
    returning * into strict held;
    held.lease_holder := held.request_id;
    return held;
end
$$;

-- Executes a request and what engines do afterwards. Returns the operations that it is about.
create or replace function tekil.try_action(held tekil.action_request) returns uuid[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    posted_by constant text := 'request ' || held.request_id;
    operations uuid[] := array[held.operation_id, tekil.uuid_of(held.object_id)];
    started tekil.finish_row;
begin
    perform tekil.lock_object(held);
    -- The real execution waits for these deadlines.
    update tekil.stored_attempt a set send_before = clock_timestamp()
     where a.operation_id = any (operations || tekil.open_step(held.operation_id))
       and a.send_before > clock_timestamp();
    if ((tekil.run_handler(held, posted_by)).state in ('executed', 'executing')) is not true then
        raise exception 'the action cannot be executed now' using errcode = 'P0001';
    end if;

    started := tekil.decided_row(coalesce(held.refund_id, held.request_id), 'Completed');
    if started.was = 'Processing' then
        started.outcome := 'captured';
        perform tekil.end_operations(array[started], posted_by, held.lease_holder, clock_timestamp());
    elsif held.kind = 'apply_settlement' then
        perform tekil.apply_consequences(held.lease_holder, held.object_id::bigint, 2000);
        operations := array(select coalesce(e ->> 'operationId', e ->> 'withdrawalId')::uuid
                              from jsonb_array_elements(held.effect -> 'ends') e);
    end if;
    perform tekil.try_settlement_postings(held, posted_by);
    return operations;
end
$$;

-- Posts what tekil.clear_settlements would post after the action: a released file's fees, and the payouts that the
-- action has made due. It takes the same locks, and fails if an engine has them.
create or replace function tekil.try_settlement_postings(held tekil.action_request, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    file tekil.settlement_file;
    due tekil.clearing_payout;
begin
    if held.kind = 'apply_settlement' then
        select * into file from tekil.settlement_file f
         where f.file_id = held.object_id::bigint and f.cleared_line is not null and f.state = 'imported';
        if found then
            perform tekil.take_posting_turn(file.provider_id);
            perform tekil.clear_file(file, 2000, posted_by);
        end if;
    end if;
    for due in select c.* from tekil.clearing_payout c join tekil.payout p using (payout_id)
                where c.is_due and tekil.is_own_row(c.xmin) order by p.pays_on, p.payout_id loop
        perform tekil.take_posting_turn(p.provider_id) from tekil.payout p where p.payout_id = due.payout_id;
        perform tekil.clear_payout(due, posted_by);
    end loop;
end
$$;

-- The locks under which one transaction at a time posts for a provider.
create or replace function tekil.take_posting_turn(provider bigint) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if not pg_try_advisory_xact_lock('tekil.settlement_posting'::regclass::oid::int, provider::int)
       or not exists (select from tekil.books_turn for share skip locked) then
        raise exception 'an engine is posting for this provider' using errcode = '55P03';
    end if;
end
$$;

-- The operations that a bulk request would resolve now: those of its preview, or its stored items that are unchanged.
create or replace function tekil.trial_items(bulk_kind text, look tekil.action_look)
    returns table (operation_id uuid, kind text, amount_minor bigint)
    language sql stable
    set search_path = pg_catalog
as $$
    select i."paymentId", i.kind, i."amountMinor"
      from jsonb_to_recordset(look.facts -> 'items')
           i ("paymentId" uuid, kind text, "amountMinor" bigint, state text)
     where i.state = 'waiting'
    union
    select n.operation_id, n.kind, n.amount_minor
      from tekil.action_request r
      join tekil.action_kind k on k.kind = r.kind
      join tekil.action_item i on i.request_id = r.request_id,
           tekil.resolution_items(array[i.operation_id], array[coalesce(i.kind, k.item_kind)], null) n
     where r.kind = bulk_kind and r.object_id = look.object_id and n.item_hash = i.item_hash
     order by 1
$$;
