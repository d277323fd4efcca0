-- An engine executes an approved request, if its effect is still the one that was approved.

-- Executes an approved request: its effect and its state are one transaction, so that it happens once or not at all. What
-- was approved is what is posted, or nothing is. Returns the state; lost: another engine has it; later: not now.
create or replace function tekil.execute_action(request_id uuid, lease_epoch bigint, instance uuid) returns text
    language plpgsql security definer
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.action_request;
    look tekil.action_look;
    run tekil.action_run;
    execution text;
    posted_by text := 'request ' || execute_action.request_id;
begin
    select * into held from tekil.action_request r where r.request_id = execute_action.request_id for no key update;
    if held.state is distinct from 'approved' or held.lease_epoch <> execute_action.lease_epoch then
        return 'lost';
    end if;
    execution := (tekil.action_handler(held.kind)).execution;
    run.code := case when execution is null then 'no_such_kind' else tekil.request_standing(held, held.deciders_needed) end;
    if run.code is not null then
        run.state := 'failed';
    else
        perform tekil.lock_object(held);
        look := tekil.look_at_action(held.kind, held.object_id, held.amount_minor, held.evidence);
        if look.code is not null or look.effect_hash <> held.effect_hash then
            run := row ('stale', coalesce(look.code, 'stale'), look.facts);
        else
            run := tekil.run_handler(held, posted_by);
        end if;
    end if;
    if run.state is null then
        update tekil.action_request r
           set locked_until = clock_timestamp() + interval '2 seconds', code = run.code, lease_holder = null
         where r.request_id = held.request_id;
        return 'later';
    end if;
    perform tekil.move_request(held.request_id, run.state, 'engine', run.code, run.facts);
    perform tekil.write_audit('engine', null, 'engine ' || instance, 'action.' || run.state, 'request ' || held.request_id, null,
        jsonb_strip_nulls(jsonb_build_object('kind', held.kind, 'object', held.object_id, 'code', run.code)));
    return run.state;
end
$$;
grant execute on function tekil.execute_action(uuid, bigint, uuid) to tekil_engine;

-- Runs the execution that tekil.action_handler lists for a request's kind. The caller holds the request's object.
create or replace function tekil.run_handler(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    run tekil.action_run;
begin
    execute format('select r.* from (select $1, $2) a (held, posted_by), tekil.%s r',
                   (tekil.action_handler(held.kind)).execution)
       into run using held, posted_by;
    return run;
end
$$;

-- Takes approved requests that no other engine works on, under a lease. What this engine has taken before and not executed,
-- as after a lost answer, it takes again.
create or replace function tekil.take_actions(instance uuid, lease interval, most int)
    returns table (request_id uuid, lease_epoch bigint, kind text)
    language sql security definer
    set search_path = pg_catalog
as $$
    with due as (
        select r.request_id from tekil.action_request r
         where r.state = 'approved' and (r.locked_until is null or r.locked_until < clock_timestamp() or r.lease_holder = instance)
         order by r.updated_at limit most for no key update skip locked)
    update tekil.action_request r
       set lease_holder = instance, lease_epoch = r.lease_epoch + 1, locked_until = clock_timestamp() + lease, tries = r.tries + 1
      from due d where r.request_id = d.request_id
    returning r.request_id, r.lease_epoch, r.kind
$$;
grant execute on function tekil.take_actions(uuid, interval, int) to tekil_engine;

-- The one list of the action kinds that can run: the calls that preview and execute each. Nulls for any other kind.
-- A preview may use kind, object_id, amount_minor and evidence; an execution may use held (the request) and posted_by.
create or replace function tekil.action_handler(wanted text, out preview text, out execution text)
    language sql immutable
    set search_path = pg_catalog
as $$
    select h.preview, h.execution
      from (values
        ('reverse_payment',      'preview_payment_action(object_id, null, amount_minor)',            'run_reversal(held, posted_by)'),
        ('resolve_charged',      'preview_payment_action(object_id, ''charged'', amount_minor)',     'run_resolution(held, posted_by)'),
        ('resolve_not_charged',  'preview_payment_action(object_id, ''not_charged'', amount_minor)', 'run_resolution(held, posted_by)'),
        ('resolve_authorized',   'preview_payment_action(object_id, ''authorized'', amount_minor)',  'run_resolution(held, posted_by)'),
        ('resolve_many_charged', 'preview_bulk(kind, object_id, evidence)',                          'run_bulk()'),
        ('resolve_many_not_charged', 'preview_bulk(kind, object_id, evidence)',                      'run_bulk()'),
        ('capture_payment',      'preview_step(object_id, ''capture'', amount_minor)',               'run_step(held, ''capture'', posted_by)'),
        ('cancel_payment',       'preview_step(object_id, ''cancellation'', amount_minor)',          'run_step(held, ''cancellation'', posted_by)'),
        ('resolve_refunded',     'preview_refund_resolution(object_id, true, amount_minor)',         'run_refund_resolution(held, posted_by)'),
        ('resolve_not_refunded', 'preview_refund_resolution(object_id, false, amount_minor)',        'run_refund_resolution(held, posted_by)'),
        ('send_withdrawal',      'preview_withdrawal(kind, object_id, amount_minor)',                'run_withdrawal(held, posted_by)'),
        ('resolve_paid',         'preview_withdrawal(kind, object_id, amount_minor)',                'run_withdrawal(held, posted_by)'),
        ('resolve_not_paid',     'preview_withdrawal(kind, object_id, amount_minor)',                'run_withdrawal(held, posted_by)'),
        ('book_difference',      'preview_booking(object_id, amount_minor)',                         'run_booking(held, posted_by)'),
        ('refund_charge',        'preview_charge_refund(object_id, amount_minor)',                   'run_charge_refund(held, posted_by)'),
        ('move_suspense',        'preview_suspense_move(object_id, amount_minor, evidence)',         'run_suspense_move(held, posted_by)'),
        ('record_dispute',       'preview_dispute_entry(object_id, amount_minor, evidence)',         'run_dispute_entry(held, posted_by)'),
        ('journal_entry',        'preview_journal_entry(object_id, evidence)',                       'run_journal_entry(held, posted_by)'),
        ('apply_settlement',     'look_at_settlement(object_id)',                                    'run_settlement(held)'),
        ('void_settlement',      'preview_void(object_id)',                                          'run_void(held, posted_by)'),
        ('confirm_layout',       'preview_layout(object_id)',                                        'run_layout(held, posted_by)'),
        ('force_match',          'preview_manual_match(object_id, evidence)',                        'run_match(held, posted_by)'),
        ('write_off',            'look_at_write_off(object_id, amount_minor)',                       'run_write_off(held, posted_by)'),
        ('return_charge',        'look_at_closing(kind, object_id, amount_minor)',                   'run_closing(held)'),
        ('close_case',           'look_at_closing(kind, object_id, amount_minor)',                   'run_closing(held)'),
        ('undo_arrival',         'look_at_undoing(object_id)',                                       'run_undoing(held)'),
        ('undo_match',           'look_at_unmatching(object_id)',                                    'run_unmatching(held)'),
        ('close_day',            'preview_day_close(object_id)',                                     'run_day_close(held)'),
        ('change_limit',         'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('change_operator',      'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('change_merchant',      'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('change_provider',      'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('change_webhook',       'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('change_channel',       'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('change_account',       'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)'),
        ('fund_account',         'preview_setup(kind, object_id, amount_minor, evidence)',   'run_setup(held, posted_by)')
      ) h (kind, preview, execution)
     where h.kind = wanted
$$;

-- What an act would do, from rows alone, with the hash that binds whoever asks, decides and executes to the same.
-- The hash is SHA-256 of the text of one JSON object: PostgreSQL orders its members, and its numbers are whole.
create or replace function tekil.look_at_action(kind text, object_id text, amount_minor bigint, evidence jsonb)
    returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    preview text := (tekil.action_handler(kind)).preview;
begin
    if preview is null then
        look.code := 'no_such_kind';
        return look;
    end if;
    execute format('select l.* from (select $1, $2, $3, $4) a (kind, object_id, amount_minor, evidence), tekil.%s l', preview)
       into look using kind, object_id, amount_minor, evidence;
    if look.code is null and kind in ('book_difference', 'close_case', 'return_charge', 'refund_charge') then
        look := tekil.with_case_evidence(look, kind);
    end if;
    look.effect_hash := encode(sha256(convert_to(jsonb_build_object('form', 'tekil-effect-1', 'kind', kind,
        'object', look.object_id, 'version', look.object_version, 'amount', look.amount_minor, 'currency', look.currency,
        'effect', look.effect)::text, 'UTF8')), 'hex');
    return look;
end
$$;

-- The rows of an effect as people see them: entries with their accounts, the reservation's end, what is asked of whom.
create or replace function tekil.effect_json(effects tekil.effect_preview[]) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select jsonb_build_object(
               'entries', coalesce(jsonb_agg(jsonb_build_object('line', e.line, 'accountId', e.account_id,
                   'accountName', a.owner_name, 'purpose', coalesce(a.purpose, e.facts ->> 'purpose'),
                   'amountMinor', e.amount_minor, 'currency', e.currency) order by e.line)
                   filter (where e.part = 'entry'), '[]'),
               'reservation', (select jsonb_build_object('accountId', r.account_id, 'amountMinor', r.amount_minor,
                                          'currency', r.currency, 'becomes', r.reservation_status) || coalesce(r.facts, '{}')
                                 from unnest(effects) r where r.part = 'reservation'),
               'providerCall', (select jsonb_build_object('amountMinor', c.amount_minor, 'currency', c.currency)
                                           || coalesce(c.facts, '{}')
                                  from unnest(effects) c where c.part = 'provider_call'))
      from unnest(effects) e left join tekil.account a on a.account_id = e.account_id
$$;

-- Locks what a request is about, in the order that all keep: a payment's record and the payment, a limit, a person,
-- payouts, a case, a settlement file.
create or replace function tekil.lock_object(held tekil.action_request) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    object_kind text := (select k.object from tekil.action_kind k where k.kind = held.kind);
begin
    perform from tekil.idempotency_record r
      where r.operation_id in (held.operation_id, tekil.uuid_of(held.object_id), tekil.open_step(held.operation_id))
      order by r.merchant_id, r.idempotency_key for no key update;
    perform from tekil.payment p where p.operation_id = held.operation_id for no key update;
    perform tekil.lock_setup(held.kind, held.object_id);
    if object_kind = 'case' then
        perform from tekil.reconciliation_case c join tekil.withdrawal w on w.withdrawal_id = c.subject
          where c.case_id = case when held.object_id ~ '^[0-9]{1,18}$' then held.object_id::bigint end for no key update of w;
        -- Postings lock a debt's or suspense's account before its case.
        perform from tekil.reconciliation_case c join tekil.account a on a.account_id = (c.facts ->> 'accountId')::bigint
          where c.case_id = case when held.object_id ~ '^[0-9]{1,18}$' then held.object_id::bigint end and c.kind in ('debt', 'suspense')
            for no key update of a;
        perform from tekil.payout p where p.payout_id = any (tekil.payouts_about(held.object_id)) order by p.payout_id for no key update;
        perform from tekil.reconciliation_case c
          where c.case_id = case when held.object_id ~ '^[0-9]{1,18}$' then held.object_id::bigint end for no key update;
    end if;
    perform from tekil.settlement_file f where object_kind = 'file' and f.file_id::text = held.object_id
        for no key update;
end
$$;

-- Why a request may not be executed for the people behind it: who asked must still be one who may ask, and as many as are
-- needed of those who approved must still be such as may decide. Null where it may.
create or replace function tekil.request_standing(held tekil.action_request, needed int) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case
        when held.requested_by is not null
         and not exists (select from tekil.operator o join tekil.action_right t on t.kind = held.kind and t.role = o.role
                          where o.operator_id = held.requested_by and not o.disabled and t.may_request)
        then 'requester_disabled'
        when needed > (select count(*) from tekil.action_decision d
                         join tekil.operator o on o.operator_id = d.decided_by
                         join tekil.action_right t on t.kind = held.kind and t.role = o.role
                        where d.request_id = held.request_id and d.decision = 'approve' and not o.disabled and t.may_decide)
        then 'decider_disabled' end
$$;

-- Ends a request whose execution was rolled back, as not_posted or timed_out. Returns its state, or lost.
create or replace function tekil.end_failed_action(request uuid, epoch bigint, instance uuid, code text, detail text)
    returns text
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    held tekil.action_request;
begin
    select * into held from tekil.action_request r where r.request_id = request for no key update;
    if held.state is distinct from 'approved' or held.lease_epoch <> epoch then
        return 'lost';
    end if;
    perform tekil.move_request(request, 'failed', 'engine', code, jsonb_build_object('detail', left(detail, 500)));
    perform tekil.write_audit('engine', null, 'engine ' || instance, 'action.failed', 'request ' || request, null,
        jsonb_build_object('kind', held.kind, 'object', held.object_id, 'code', code));
    return 'failed';
end
$$;
grant execute on function tekil.end_failed_action to tekil_engine;

-- For engines up to schema 128.
create or replace function tekil.fail_action(request_id uuid, lease_epoch bigint, instance uuid, detail text)
    returns text
    language sql
    return tekil.end_failed_action(request_id, lease_epoch, instance, 'not_posted', detail);
grant execute on function tekil.fail_action(uuid, bigint, uuid, text) to tekil_engine;

-- Brings requests to where they are: operations under way to their end, what nobody decided in time to expired. Returns how
-- many still wait for an operation.
create or replace function tekil.follow_actions(most int) returns int
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    held tekil.action_request;
    look tekil.action_look;
    waiting int := 0;
begin
    for held in
        select r.* from tekil.action_request r
         where r.state in ('executing', 'unknown')
           and exists (select from tekil.request_operation(r) f
                        where f.status in ('Completed', 'Failed') or f.status = 'Unknown' and r.state = 'executing')
         order by r.updated_at limit most for no key update of r skip locked
    loop
        perform tekil.follow_request(held);
    end loop;
    for held in
        select * from tekil.action_request r where r.state = 'pending' and r.expires_at <= clock_timestamp()
         order by r.updated_at limit most for no key update skip locked
    loop
        perform tekil.follow_request(held);
    end loop;
    -- Evidence that arrived after the request must not wait for an approver to find it, and neither must a hold that has ended,
    -- or a bulk request with nothing left to resolve.
    for held in
        select * from tekil.action_request r
         where r.state = 'pending'
           and case when r.effect ? 'bulk' then (tekil.preview_bulk(r.kind, r.object_id, r.evidence)).code is not null
                    when r.kind like 'resolve%'
                    then (select (r.kind like 'resolve\_not\_%' or r.kind = 'resolve_authorized')
                                 and tekil.provider_evidence(s.open_id) <> coalesce(r.effect -> 'providerEvidence', '[]')
                                 or not coalesce(r.effect -> 'contraryEvidence', '[]') @> tekil.contrary_keys(s, r.kind)
                            from tekil.outcome_subject s where s.id = tekil.uuid_of(r.object_id))
                    when r.kind = 'send_withdrawal'
                    then (select w.approval <> 'pending' or tekil.send_obstacle('withdrawal', w.withdrawal_id) <> 'switched_off'
                      from tekil.withdrawal w where w.withdrawal_id = r.request_id)
                    when r.kind in ('capture_payment', 'cancel_payment')
                    then r.object_version <> (select p.version from tekil.payment p where p.operation_id = r.operation_id) end
         order by r.updated_at limit most for no key update skip locked
    loop
        look := tekil.look_at_action(held.kind, held.object_id, held.amount_minor, held.evidence);
        continue when held.kind = 'send_withdrawal' and look.code is null; -- an earlier one's money has paid the debt
        perform tekil.move_request(held.request_id, 'stale', 'engine', coalesce(look.code, 'stale'), look.facts);
    end loop;
    select count(*) into waiting from tekil.action_request r where r.state = 'executing';
    return waiting;
end
$$;
grant execute on function tekil.follow_actions(int) to tekil_engine;

-- Brings a request, which the caller has locked, to where it is: past its time and undecided it has expired; one that is
-- under way has the end of its operation. Returns its state.
create or replace function tekil.follow_request(held tekil.action_request) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    sent record;
    becomes text;
    tally jsonb;
begin
    if held.state = 'pending' and held.expires_at <= clock_timestamp() then
        perform tekil.move_request(held.request_id, 'expired', 'time');
        return 'expired';
    end if;
    if held.state not in ('executing', 'unknown') then
        return held.state;
    end if;
    select * into sent from tekil.request_operation(held);
    becomes := case sent.status when 'Completed' then 'executed' when 'Failed' then 'failed' when 'Unknown' then 'unknown' end;
    if becomes is null or becomes = held.state then
        return held.state;
    end if;
    select coalesce(jsonb_object_agg(t.state, t.items), '{}') into tally
      from (select i.state, count(*) as items from tekil.action_item i where i.request_id = held.request_id group by i.state) t;
    perform tekil.move_request(held.request_id, becomes, sent.kind,
        case when becomes = 'failed' then case sent.kind when 'items' then 'stale' else 'declined' end end,
        jsonb_strip_nulls(jsonb_build_object('declineCode', sent.decline_code, 'failureCode', sent.failure_code,
            'unknownReason', case becomes when 'unknown' then sent.unknown_reason end,
            'providerReference', sent.provider_reference)) || tally);
    perform tekil.write_audit('engine', null, 'engine', 'action.' || becomes, 'request ' || held.request_id, null,
        jsonb_strip_nulls(jsonb_build_object('kind', held.kind, 'object', held.object_id, 'refundId', held.refund_id)) || tally);
    return becomes;
end
$$;

-- The refund, withdrawal, capture, cancellation or bulk resolution that a request has started. A cancellation has succeeded if its payment is Canceled: the
-- hold may lapse, or the customer may pay, while it is under way.
create or replace function tekil.request_operation(held tekil.action_request)
    returns table (kind text, status text, decline_code text, failure_code text, unknown_reason text, provider_reference text)
    language sql stable rows 1
    set search_path = pg_catalog
as $$
    select 'refund', f.status, f.decline_code, f.failure_code, f.unknown_reason, f.provider_reference
      from tekil.refund f where f.refund_id = held.refund_id
    union all
    select 'withdrawal', w.status, w.decline_code, w.failure_code, w.unknown_reason, w.provider_reference
      from tekil.withdrawal w where w.withdrawal_id = held.request_id
    union all
    select o.kind, case when o.kind = 'capture' or o.completed_at is null then o.status
                        when p.stage = 'Canceled' then 'Completed' else 'Failed' end,
           o.decline_code, o.failure_code, o.unknown_reason, o.provider_reference
      from tekil.payment_step o join tekil.payment p on p.operation_id = o.payment_id where o.operation_id = held.request_id
    union all
    select 'items', case when bool_or(i.state = 'waiting') then 'Processing' when bool_or(i.state = 'applied') then 'Completed' else 'Failed' end,
           null, null, null, null
      from tekil.action_item i where i.request_id = held.request_id having count(*) > 0
$$;

-- A payment's, refund's or withdrawal's status, and once it is final, when and by what: settlement | operators | provider.
create or replace function tekil.outcome_facts(id uuid) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select jsonb_strip_nulls(jsonb_build_object('status', o.status, 'object', o.object,
               'endedUs', (extract(epoch from o.completed_at) * 1000000)::bigint,
               'endedBy', case when o.completed_at is null then null
                               when o.cause = 'settlement' then 'settlement'
                               when exists (select from tekil.action_request q
                                             where q.operation_id = o.operation_id and q.object_id = id::text
                                               and q.kind like 'resolve%' and q.state = 'executed')
                                    or exists (select from tekil.action_item i
                                                where i.operation_id = id and i.state = 'applied' and o.cause = 'request ' || i.request_id)
                                    or o.object = 'withdrawal' and o.cause is not null then 'operators'
                               else 'provider' end))
      from (select 'payment' as object, p.operation_id, coalesce(p.stage, p.status) as status, p.completed_at,
                   (select s.cause from tekil.payment_history s where s.operation_id = id order by s.version desc limit 1) as cause
              from tekil.payment p where p.operation_id = id
            union all
            select 'refund', r.operation_id, r.status, r.completed_at,
                   (select s.cause from tekil.refund_state_change s where s.refund_id = id order by s.version desc limit 1)
              from tekil.refund r where r.refund_id = id
            union all
            select 'withdrawal', null, w.status, w.completed_at,
                   (select e.facts ->> 'cause' from tekil.key_event e
                     where (e.merchant_id, e.idempotency_key, e.operation_id) = (w.merchant_id, w.idempotency_key, id)
                       and e.kind = 'withdrawal' and e.facts ->> 'step' = 'resolved' limit 1)
              from tekil.withdrawal w where w.withdrawal_id = id) o
$$;

-- What executing a request came to: its next state and why; no state: not now, try again.
create type tekil.action_run as (
    state text, code text, facts jsonb);
