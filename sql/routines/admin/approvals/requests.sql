-- No one person moves money: one operator requests an action, and others decide it.

-- Asks for an act that another person decides: what console.request_action does, for the person who calls.
create or replace function tekil.request_action(me tekil.operator, kind text, object_id text, object_version bigint,
    effect_hash text, amount_minor bigint, reason_code text, reason text, evidence jsonb) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    look tekil.action_look;
    problem text;
    other tekil.action_request;
    id uuid := gen_random_uuid();
    moment timestamptz := clock_timestamp();
    made int;
begin
    problem := coalesce(tekil.kind_problem(request_action.kind, me.role, false),
        case when not exists (select from tekil.action_reason r where r.kind = request_action.kind
                                 and r.code = request_action.reason_code) then 'reason_invalid'
             when request_action.reason_code = 'suggested'
                  and tekil.confirmed_suggestion(request_action.object_id, request_action.evidence) is null
             then 'reason_invalid' end,
        tekil.text_problem(request_action.reason, 2000, true),
        tekil.evidence_problem(request_action.kind, request_action.evidence));
    if problem is not null then
        return tekil.answer(problem);
    end if;
    look := tekil.look_at_action(request_action.kind, request_action.object_id, request_action.amount_minor, request_action.evidence);
    if look.code is not null then
        return tekil.answer(look.code, look.facts);
    end if;
    if (look.object_version, look.effect_hash) is distinct from (request_action.object_version, request_action.effect_hash)
       or look.effect ? 'bulk' and look.facts -> 'items' is null then -- a stored bulk request is not a new preview
        return tekil.answer('stale', jsonb_build_object('objectVersion', look.object_version));
    end if;
    -- What was open may be over by now.
    for other in select * from tekil.action_request r
        where r.kind = request_action.kind and r.object_id = look.object_id
          and r.state in ('pending', 'approved', 'executing', 'unknown') for no key update
    loop
        if tekil.follow_request(other) in (select s.state from tekil.action_state s where s.is_open) then
            return tekil.answer('open_request', jsonb_build_object('requestId', other.request_id));
        end if;
    end loop;
    insert into tekil.action_request (request_id, kind, object_id, operation_id, object_version, effect, effect_hash,
        amount_minor, currency, reason_code, reason, evidence, requested_by, requested_oid, deciders_needed, refund_id,
        created_at, updated_at, expires_at)
    values (id, request_action.kind, look.object_id, look.operation_id, look.object_version, look.effect, look.effect_hash,
        look.amount_minor, look.currency, request_action.reason_code, request_action.reason,
        coalesce(request_action.evidence, '{}'), me.operator_id, me.login_oid,
        tekil.deciders_for(request_action.kind, look.amount_minor, look.currency, look.effect),
        case when request_action.kind in ('reverse_payment', 'refund_charge') then gen_random_uuid() end, moment, moment,
        moment + interval '1 hour' * tekil.limit_of('valid_for', request_action.kind, null, null))
    on conflict do nothing;
    get diagnostics made = row_count;
    if made = 0 then
        return tekil.answer('open_request', jsonb_build_object('requestId', (select r.request_id from tekil.action_request r
            where r.kind = request_action.kind and r.object_id = look.object_id
              and r.state in ('pending', 'approved', 'executing', 'unknown') limit 1)));
    end if;
    perform tekil.store_items(id, look.facts -> 'items') where look.effect ? 'bulk';
    perform tekil.record_request_event(id, 'request');
    return tekil.answer('done', '{}', id);
end
$$;

-- Decides another person's request: what console.decide_action does, for the person who calls. To approve, the effect is
-- computed again with everything locked; where it is not what was asked for, the request is stale.
create or replace function tekil.decide_action(me tekil.operator, request_id uuid, request_version int, effect_hash text,
    decision text, reason text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.action_request;
    look tekil.action_look;
    problem text;
    given int;
begin
    select * into held from tekil.action_request r where r.request_id = decide_action.request_id for no key update;
    if not found then
        return tekil.answer('no_such_request');
    end if;
    held.state := tekil.follow_request(held);
    problem := coalesce(
        tekil.decision_problem(me, held, request_version, decide_action.effect_hash, decision, reason),
        case when decision = 'approve' then tekil.request_standing(held, 0) end);
    if problem is not null then
        return tekil.answer(problem, jsonb_build_object('state', held.state), held.request_id);
    end if;
    if decision = 'approve' then
        perform tekil.lock_object(held);
        look := tekil.look_at_action(held.kind, held.object_id, held.amount_minor, held.evidence);
        if look.code is not null or look.effect_hash <> held.effect_hash then
            perform tekil.move_request(held.request_id, 'stale', 'decision', coalesce(look.code, 'stale'), look.facts);
            return tekil.answer('stale', coalesce(look.facts, '{}'), held.request_id);
        end if;
    end if;
    insert into tekil.action_decision (request_id, requested_by, requested_oid, decided_by, decided_oid, decision, reason,
        request_version, effect_hash, at)
    values (held.request_id, held.requested_by, held.requested_oid, me.operator_id, me.login_oid, decision,
        nullif(decide_action.reason, ''), held.version, held.effect_hash, clock_timestamp());
    perform tekil.record_request_event(held.request_id, decision);
    if decision <> 'approve' then
        perform tekil.move_request(held.request_id, case decision when 'reject' then 'rejected' else 'sent_back' end, decision);
        return tekil.answer('done', '{}', held.request_id);
    end if;
    -- A limit that was lowered since binds this one, too.
    held.deciders_needed := greatest(held.deciders_needed, tekil.deciders_for(held.kind, held.amount_minor, held.currency, held.effect));
    -- Only approvals of people who may still decide count.
    given := (select count(*) from tekil.action_decision d
                join tekil.operator o on o.operator_id = d.decided_by and not o.disabled
                join tekil.action_right t on t.kind = held.kind and t.role = o.role and t.may_decide
               where d.request_id = held.request_id and d.decision = 'approve');
    update tekil.action_request r set approvals = least(given, held.deciders_needed), deciders_needed = held.deciders_needed where r.request_id = held.request_id;
    if given >= held.deciders_needed then
        perform tekil.move_request(held.request_id, 'approved', 'approve');
        return tekil.answer('done', '{}', held.request_id);
    end if;
    update tekil.action_request r set version = r.version + 1, updated_at = clock_timestamp() where r.request_id = held.request_id;
    return tekil.answer('one_more_decider', '{}', held.request_id);
end
$$;

-- Takes one's own request back, undecided or sent back: what console.withdraw_action does, for the person who calls.
create or replace function tekil.withdraw_action(me tekil.operator, request_id uuid) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.action_request;
begin
    select * into held from tekil.action_request r where r.request_id = withdraw_action.request_id for no key update;
    if not found then
        return tekil.answer('no_such_request');
    end if;
    if held.requested_by is distinct from me.operator_id then
        return tekil.answer('not_yours', '{}', held.request_id);
    end if;
    held.state := tekil.follow_request(held);
    if held.state not in ('pending', 'sent_back') then
        return tekil.answer(case held.state when 'expired' then 'expired' else 'not_pending' end,
            jsonb_build_object('state', held.state), held.request_id);
    end if;
    perform tekil.move_request(held.request_id, 'withdrawn', 'withdraw');
    perform tekil.record_request_event(held.request_id, 'withdraw');
    return tekil.answer('done', '{}', held.request_id);
end
$$;

-- Why this person may not decide this request so: a code, or null. The request is locked and not past its time.
create or replace function tekil.decision_problem(me tekil.operator, held tekil.action_request, request_version int,
    effect_hash text, decision text, reason text) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(
        case when decision is null or decision not in ('approve', 'reject', 'send_back')
                  or decision = 'send_back' and held.requested_by is null then 'decision_invalid' end,
        tekil.text_problem(decision_problem.reason, 2000, decision <> 'approve'),
        tekil.kind_problem(held.kind, me.role, true),
        case when me.operator_id = held.requested_by or me.login_oid = held.requested_oid then 'self_approval'
             when held.kind = 'change_operator' and held.object_id = me.operator_id::text then 'concerns_you'
             when exists (select from tekil.settlement_job j join tekil.settlement_upload u on u.upload_id = j.upload_id
                           where j.file_id = case held.kind when 'apply_settlement' then held.object_id::bigint end
                             and me.operator_id in (j.requested_by, u.operator_id))
                  or exists (select from tekil.settlement_file f join tekil.settlement_profile w on (w.name, w.version) = (f.profile, f.profile_version)
                              where f.file_id = case held.kind when 'apply_settlement' then held.object_id::bigint end
                                and w.operator_id = me.operator_id) then 'brought_it' -- or wrote how it is read
             when held.state = 'expired' then 'expired'
             when held.state <> 'pending' then 'not_pending'
             when exists (select from tekil.action_decision d
                           where d.request_id = held.request_id and d.decided_by = me.operator_id) then 'decided_before'
             when held.version is distinct from request_version then 'request_changed'
             when held.effect_hash is distinct from decision_problem.effect_hash then 'effect_not_seen'
             when decision = 'approve' and tekil.exceeds_limit('may_decide_up_to', held.kind, me.role, held.amount_minor, held.currency, held.effect)
             then 'above_your_limit' end)
$$;

-- Whether a person of this role may ask for (decides: decide) acts of this kind: a code why not, or null.
create or replace function tekil.kind_problem(kind text, role text, decides boolean) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case when k.kind is null then 'no_such_kind'
                when not coalesce(case when decides then t.may_decide else t.may_request end, false) then 'not_allowed'
                when not k.enabled then 'kind_not_available' end
      from (select 1) one
      left join tekil.action_kind k on k.kind = kind_problem.kind
      left join tekil.action_right t on t.kind = k.kind and t.role = kind_problem.role
$$;

-- What is wrong with an act's evidence: evidence_missing, evidence_invalid, no_such_file, or null. It is an object of kind,
-- text and files (SHA-256 of what was attached); a change of a person has its members change and role beside them, a match by hand
-- the payment, or the deposit.
create or replace function tekil.evidence_problem(kind text, evidence jsonb) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    told jsonb := coalesce(evidence, '{}');
    files jsonb;
    needs_file boolean;
begin
    if kind in ('resolve_many_charged', 'resolve_many_not_charged') and jsonb_typeof(told) = 'object' then
        told := told - 'references' - 'include' - 'exclude' - 'byOperation'; -- tekil.preview_bulk checks them
    end if;
    if jsonb_typeof(told) <> 'object' or length(told::text) > 8000 then
        return 'evidence_invalid';
    end if;
    if kind = 'change_operator' then
        told := told - 'change' - 'role';
    elsif kind in ('change_merchant', 'change_provider', 'change_webhook', 'change_channel', 'change_account', 'fund_account') then
        -- tekil.preview_setup checks the other members.
        told := (select coalesce(jsonb_object_agg(m.key, m.value), '{}') from jsonb_each(told) m where m.key in ('kind', 'text', 'files'));
    elsif kind = 'force_match' then
        told := told - 'payment' - 'deposit';
    elsif kind = 'move_suspense' then
        told := told - 'accountId';
    elsif kind = 'journal_entry' then
        told := told - 'entry';
    elsif kind = 'record_dispute' then
        told := told - 'dispute';
    end if;
    if told = '{}' then
        return case when (select k.needs_evidence from tekil.action_kind k where k.kind = evidence_problem.kind)
                    then 'evidence_missing' end;
    end if;
    files := coalesce(told -> 'files', '[]');
    select e.needs_file into needs_file from tekil.evidence_kind e where e.kind = told ->> 'kind';
    if not found or told - 'kind' - 'text' - 'files' <> '{}' or jsonb_typeof(files) <> 'array'
       or jsonb_typeof(told -> 'kind') <> 'string' or coalesce(jsonb_typeof(told -> 'text'), 'string') <> 'string'
       or tekil.text_problem(told ->> 'text', 2000, false) is not null then
        return 'evidence_invalid';
    end if;
    if jsonb_array_length(files) > 20 or jsonb_array_length(files) = 0 and (needs_file or told ->> 'text' is null) then
        return 'evidence_missing';
    end if;
    return (select 'no_such_file' from jsonb_array_elements(files) f
             where jsonb_typeof(f) <> 'string'
                or not exists (select from tekil.evidence_file e where e.sha256 = f #>> '{}') limit 1);
end
$$;

-- Moves a request, which the caller has locked, to its next state, by an allowed transition.
create or replace function tekil.move_request(request_id uuid, becomes text, cause text, code text default null,
    facts jsonb default '{}') returns void
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    moment timestamptz := clock_timestamp();
    was tekil.action_request;
begin
    select * into was from tekil.action_request r where r.request_id = move_request.request_id for no key update;
    update tekil.action_request r
       set state = becomes, version = was.version + 1, code = coalesce(move_request.code, r.code),
           facts = r.facts || coalesce(move_request.facts, '{}'), updated_at = moment, locked_until = null, lease_holder = null,
           ended_at = case when (select s.is_end from tekil.action_state s where s.state = becomes) then moment end
     where r.request_id = was.request_id;
    -- A request to erase a customer keeps that customer's id only while it is open.
    update tekil.action_request r set evidence = r.evidence - 'customerId', effect = r.effect || '{"details":null}'
     where r.request_id = was.request_id and r.ended_at is not null and r.evidence ? 'customerId';
    if was.kind = 'send_withdrawal' and was.state in ('pending', 'approved') and becomes not in ('approved', 'executing') then
        perform tekil.end_approval(was.request_id, case when becomes in ('rejected', 'expired') then becomes else 'stale' end, cause = 'restore');
    end if;
    delete from tekil.request_secret s where s.request_id = was.request_id and becomes <> 'approved';
    insert into tekil.action_state_change (request_id, version, from_state, to_state, cause, at)
    values (was.request_id, was.version + 1, was.state, becomes, cause, moment);
end
$$;

-- Adds an operator's action on a request to the key history of its payment or withdrawal, or of each of its items.
create or replace function tekil.record_request_event(request uuid, act text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.tell_key(coalesce(i.payment_id, i.operation_id, r.operation_id, tekil.uuid_of(r.object_id)),
                jsonb_build_object('act', act, 'kind', coalesce(i.kind, k.item_kind, r.kind), 'requestId', r.request_id)
                || coalesce((select jsonb_build_object('operation', s.operation) from tekil.outcome_subject s
                              where r.kind like 'resolve%' and s.id = coalesce(i.operation_id, r.operation_id) and s.operation <> 'payment'), '{}')
                || case when act = 'request' then jsonb_build_object('amountMinor', coalesce(i.amount_minor, r.amount_minor)) else '{}' end)
       from tekil.action_request r join tekil.action_kind k on k.kind = r.kind
       left join tekil.action_item i on i.request_id = request
      where r.request_id = request;
end
$$;

-- The requests that were sent back and still wait for their requester: not withdrawn, and not replaced by a later one.
create or replace view tekil.returned_request as
select r.request_id
  from tekil.action_request r join tekil.operator o on o.operator_id = r.requested_by and not o.disabled
 where r.state = 'sent_back'
   and not exists (select from tekil.action_request n
                    where n.object_id = r.object_id and n.kind = r.kind and n.created_at > r.created_at
                      and (r.object_id <> 'new' or n.effect_hash = r.effect_hash));

-- Keeps a file as evidence, by its SHA-256; the same content again is the same file: what console.attach_evidence does.
create or replace function tekil.attach_evidence(me tekil.operator, name text, content bytea) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    hash text := encode(sha256(content), 'hex');
    media text;
begin
    if me.role not in ('operations', 'finance', 'admin') then
        return tekil.answer('not_allowed');
    end if;
    if content is not null and length(content) between 1 and 10485760 and tekil.text_problem(name, 200, true) is null
       and name !~ E'[/\\\\\n\t]' then
        media := tekil.media_of(content);
    end if;
    if media is null then
        return tekil.answer('file_invalid');
    end if;
    insert into tekil.evidence_file (sha256, name, media_type, content, attached_by, at)
    values (hash, attach_evidence.name, media, attach_evidence.content, me.operator_id, clock_timestamp())
    on conflict do nothing;
    return tekil.answer('done', jsonb_build_object('sha256', hash, 'mediaType', media, 'bytes', length(content)));
end
$$;

-- What a file is, by its first bytes: a PDF, a PNG or CSV text (UTF-8 without control characters); null: none of them.
create or replace function tekil.media_of(content bytea) returns text
    language plpgsql immutable
    set search_path = pg_catalog
as $$
begin
    if substring(content from 1 for 5) = '\x255044462d' then
        return 'application/pdf';
    elsif substring(content from 1 for 8) = '\x89504e470d0a1a0a' then
        return 'image/png';
    elsif position('\x00'::bytea in content) = 0
          and convert_from(content, 'UTF8') !~ E'[\x01-\x08\x0b\x0c\x0e-\x1f\x7f]' then
        return 'text/csv';
    end if;
    return null;
exception when character_not_in_repertoire or untranslatable_character then
    return null;
end
$$;
