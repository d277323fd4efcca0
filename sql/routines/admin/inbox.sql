-- Everything that waits for an operator, and who works on it.

-- Everything that waits for an operator, with only the columns that are cheap to read. record_id is set for the kinds of console.record.
-- Two conditions only choose indexes: isfinite lets a count read idempotency_record_unknown alone, and a cause reads payment_unknown_reason.
-- Pending operations are left out by the rules of tekil.pending_operation. As an expression, `exists` lets the planner choose between a
-- lookup for each row and one hash table, and never becomes a join that could be quadratic.
create or replace view tekil.waiting_item as
select 'payment' as kind, r.operation_id::text as object_id, r.operation_id as record_id, r.operation_id as payment_id, 'Unknown' as status,
       r.created_at as opened_at, r.amount_minor, r.currency, r.provider_id, r.merchant_id, r.invoice_id as reference,
       r.idempotency_key collate "default" as idempotency_key,
       (select p.unknown_reason from tekil.payment p where p.operation_id = r.operation_id and p.unknown_reason is not null) as cause
  from tekil.idempotency_record r where r.status = 'Unknown' and r.kind = 'payment' and isfinite(r.created_at)
   and (exists (select from tekil.current_pending_report n where n.operation_id = r.operation_id)
        and exists (select from tekil.payment p
                     where p.operation_id = r.operation_id and p.unknown_reason not in ('not_found', 'amount_mismatch'))) is not true
union all
select 'payment', u.operation_id::text, u.operation_id, u.operation_id, 'Unknown'::text, u.since, u.amount_minor, u.currency, u.provider_id,
       u.merchant_id, u.invoice_id, u.idempotency_key collate "default",
       (select p.unknown_reason from tekil.payment p where p.operation_id = u.operation_id)
  from tekil.unknown_staged_payment u
 where exists (select from tekil.current_pending_report n where n.operation_id = u.pending_id) is not true
union all
select 'refund', f.refund_id::text, f.refund_id, f.operation_id, f.status, f.created_at, f.amount_minor, f.currency, f.provider_id,
       f.merchant_id, (select p.invoice_id from tekil.payment p where p.operation_id = f.operation_id), f.merchant_key collate "default",
       f.unknown_reason
  from tekil.refund f where f.status = 'Unknown'
   and (f.unknown_reason not in ('not_found', 'amount_mismatch')
        and exists (select from tekil.current_pending_report n where n.operation_id = f.refund_id)) is not true
union all
select 'withdrawal', w.withdrawal_id::text, w.withdrawal_id, null::uuid, w.status, w.created_at, w.amount_minor, w.currency, w.provider_id,
       w.merchant_id, w.reference, w.idempotency_key, w.unknown_reason
  from tekil.open_withdrawal o
 cross join lateral (select * from tekil.withdrawal x where x.withdrawal_id = o.withdrawal_id offset 0) w
 where o.status = 'Unknown' and (not o.is_in_transit or o.alarm_at <= statement_timestamp())
union all
select 'dispute', d.dispute_id::text, d.dispute_id, d.operation_id, d.status, d.opened_at, d.amount_minor, d.currency, d.provider_id,
       p.merchant_id, p.invoice_id, null::text, d.reason
  from tekil.dispute d
 cross join lateral (select * from tekil.payment x where x.operation_id = d.operation_id offset 0) p
 where d.status = 'open'
union all
select k.kind, t.object_id, null::uuid, t.payment_id, t.status, t.opened_at,
       case when t.cause like 'resolve\_many%' and t.currency is not null then console.unresolved_minor(t.object_id::uuid) else t.amount_minor end,
       t.currency, t.provider_id, t.merchant_id, t.reference, null::text, t.cause
  from unnest('{case,request,payout,file,layout,suggestion,message}'::text[]) k (kind) -- a filter by kind skips the others
 cross join lateral console.waiting_tasks(k.kind) t
union all
select k.kind, u.follow_up_id::text, null::uuid, u.payment_id, 'open', u.opened_at,
       coalesce(u.refund_minor, p.amount_minor), p.currency, p.provider_id, p.merchant_id, p.invoice_id, null::text, u.kind
  from unnest('{failed_refund,referral}'::text[]) k (kind)
 cross join lateral (select * from tekil.open_follow_up x where x.kind = k.kind offset 0) u
 cross join lateral (select * from tekil.payment x where x.operation_id = u.payment_id offset 0) p;

-- The quarantined settlement files that no import of the same content or name has replaced.
create or replace view tekil.quarantined_file as
select f.file_id, f.provider_id, f.name, f.imported_at
  from tekil.settlement_file f
 where f.state = 'quarantined'
   and not exists (select from tekil.settlement_file g
                    where g.provider_id = f.provider_id and g.state = 'imported'
                      and (g.content_sha256 = f.content_sha256 or g.name = f.name and g.file_id > f.file_id));

-- Assigns an inbox item to the caller, where nobody else has: what console.take does.
create or replace function tekil.take(me tekil.operator, kind text, object_id text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    known text := tekil.desk_object(kind, object_id);
    holder bigint;
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    end if;
    if known is null or take.kind = 'handover' then
        return tekil.answer('no_such_object');
    end if;
    insert into tekil.desk_take (kind, object_id, operator_id, at)
    values (take.kind, known, me.operator_id, clock_timestamp()) on conflict do nothing;
    select t.operator_id into holder from tekil.desk_take t where t.kind = take.kind and t.object_id = known;
    if holder <> me.operator_id then
        return tekil.answer('taken_by_other', jsonb_build_object('by', (select o.login from tekil.operator o
                                                                         where o.operator_id = holder)));
    end if;
    if take.kind in ('payment', 'withdrawal') then
        perform tekil.tell_key(known::uuid, '{"act":"take"}');
    end if;
    return tekil.answer('done');
end
$$;

-- Hands what one has taken to somebody else who works on the desk; with no name, gives it back. Of somebody who is
-- disabled or works there no more, anybody on the desk may: what console.hand_over does.
create or replace function tekil.hand_over(me tekil.operator, kind text, object_id text, login text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    known text := tekil.desk_object(kind, object_id);
    holder bigint;
    heir bigint;
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    end if;
    select t.operator_id into holder from tekil.desk_take t
     where t.kind = hand_over.kind and t.object_id = known for no key update;
    if not found or holder <> me.operator_id and exists (select from tekil.operator o where o.operator_id = holder
                                                            and not o.disabled and tekil.works_on_desk(o.role)) then
        return tekil.answer('not_taken');
    end if;
    select o.operator_id into heir from tekil.bound_operator o
     where o.login = hand_over.login and not o.disabled and tekil.works_on_desk(o.role);
    if heir is null and hand_over.login is not null then
        return tekil.answer('no_such_person');
    end if;
    if heir is null then
        delete from tekil.desk_take t where t.kind = hand_over.kind and t.object_id = known;
    else
        update tekil.desk_take t set operator_id = heir, at = clock_timestamp()
         where t.kind = hand_over.kind and t.object_id = known;
    end if;
    if hand_over.kind in ('payment', 'withdrawal') then
        perform tekil.tell_key(known::uuid, jsonb_build_object('act', 'hand_over', 'to', hand_over.login));
    end if;
    return tekil.answer('done');
end
$$;

-- Writes a note to an inbox item or the handover: what console.note does.
create or replace function tekil.note(me tekil.operator, kind text, object_id text, note text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    known text := tekil.desk_object(kind, object_id);
    problem text := tekil.text_problem(note, 4000, true);
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    end if;
    if known is null or problem is not null then
        return tekil.answer(case when known is null then 'no_such_object' else problem end);
    end if;
    if note.kind in ('failed_refund', 'referral') then -- their panel is the payment's
        return tekil.note(me, 'payment', (select u.payment_id::text from tekil.follow_up u
                                           where u.follow_up_id = known::bigint), note.note);
    end if;
    if note.kind = 'layout' then -- its panel is the file's
        return tekil.note(me, 'file', known, note.note);
    end if;
    insert into tekil.desk_note (kind, object_id, note, operator_id, at)
    values (note.kind, known, note.note, me.operator_id, clock_timestamp());
    return tekil.answer('done');
end
$$;

-- The id of an inbox item of this kind in its canonical form, or null if there is none.
-- Handover notes all belong to one object.
create or replace function tekil.desk_object(kind text, object_id text) returns text
    language plpgsql stable -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
declare
    number constant bigint := substring(desk_object.object_id from '^[0-9]{1,18}$')::bigint;
begin
    return case kind
        when 'payment' then (select p.operation_id::text from tekil.payment p where p.operation_id = tekil.uuid_of(desk_object.object_id))
        when 'withdrawal' then (select w.withdrawal_id::text from tekil.withdrawal w where w.withdrawal_id = tekil.uuid_of(desk_object.object_id))
        when 'case' then (select c.case_id::text from tekil.reconciliation_case c where c.case_id = number)
        when 'request' then (select r.request_id::text from tekil.action_request r where r.request_id = tekil.uuid_of(desk_object.object_id))
        when 'refund' then (select f.refund_id::text from tekil.refund f where f.refund_id = tekil.uuid_of(desk_object.object_id))
        when 'dispute' then (select d.dispute_id::text from tekil.dispute d where d.dispute_id = tekil.uuid_of(desk_object.object_id))
        when 'payout' then (select p.payout_id::text from tekil.payout p where p.payout_id = tekil.uuid_of(desk_object.object_id))
        when 'file' then (select f.file_id::text from tekil.settlement_file f where f.file_id = number)
        when 'layout' then (select f.file_id::text from tekil.settlement_file f where f.file_id = number)
        when 'suggestion' then (select s.proposal_id::text from tekil.settlement_proposal s where s.proposal_id = number)
        when 'message' then (select desk_object.object_id from tekil.undelivered_message u
                              where u.state = 'parked' and u.operation_id = tekil.uuid_of(substring(desk_object.object_id from ':(.{36})'))
                                and u.stage || ':' || u.message_id = desk_object.object_id limit 1)
        when 'handover' then 'shift'
        else (select u.follow_up_id::text from tekil.follow_up u where u.follow_up_id = number and u.kind = desk_object.kind)
        end;
end
$$;

-- One act on many payments, each with its own answer, event and line in the audit log; the facts count what was done and
-- what was refused, by code. The act is refused where none of them was done. What console.work_on_payments does.
-- An id is the record_id or the item_id of a row of console.inbox.
create or replace function tekil.work_on_payments(me tekil.operator, client_action_id uuid, act text, ids text[], words text)
    returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment timestamptz := clock_timestamp();
    my_oid oid := (select r.oid from pg_catalog.pg_roles r where r.rolname = session_user);
    id text;
    kind text;
    one jsonb;
    code text;
    done int := 0;
    refused jsonb := '{}';
    facts jsonb := '{}';
begin
    if coalesce(act not in ('take', 'hand_over', 'note', 'ask_now', 'dismiss'), true) or coalesce(cardinality(ids), 0) not between 1 and 1000 then
        return tekil.answer('change_invalid');
    end if;
    -- In one order, as everybody locks them.
    for id in select x.id from unnest(ids) x (id) where x.id is not null group by x.id order by regexp_replace(x.id, '^[a-z_]+/', ''), x.id loop
        kind := coalesce(substring(id from '^([a-z_]+)/'), case when tekil.desk_object('payment', id) is not null then 'payment'
                                                               when tekil.desk_object('withdrawal', id) is not null then 'withdrawal'
                                                               when tekil.desk_object('refund', id) is not null then 'refund'
                                                               when tekil.desk_object('dispute', id) is not null then 'dispute'
                                                               else 'payment' end);
        id := regexp_replace(id, '^[a-z_]+/', '');
        one := case act when 'take' then tekil.take(me, kind, id)
                        when 'hand_over' then tekil.hand_over(me, kind, id, words)
                        when 'note' then tekil.note(me, kind, id, words)
                        when 'dismiss' then tekil.dismiss(me, kind, id, words)
                        else tekil.ask_payment(me, id, moment) end;
        code := one ->> 'code';
        perform tekil.write_audit('person', my_oid, session_user::text, 'desk.' || act, left(kind || ' ' || id, 200), client_action_id,
            jsonb_strip_nulls(jsonb_build_object('outcome', one -> 'outcome', 'code', code,
                'to', case when act = 'hand_over' then left(words, 100) end)));
        if one ->> 'outcome' = 'done' then
            done := done + 1;
        else
            refused := refused || jsonb_build_object(code, coalesce((refused ->> code)::int, 0) + 1);
            facts := facts || (one -> 'facts');
        end if;
    end loop;
    return tekil.answer(case when done > 0 then 'done' else coalesce(code, 'no_such_object') end,
        facts || jsonb_build_object('done', done, 'refused', refused));
end
$$;

-- Has the provider asked at once how an Unknown payment, refund or withdrawal ended: it is due, and recovery takes it next. Not more often than
-- the limits say. Payments that are asked for at the same moment are one act of a person and count once in their minute;
-- no moment: now, once the payment's lock is had.
create or replace function tekil.ask_payment(me tekil.operator, object_id text, at timestamptz) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    open_id constant uuid := tekil.open_step(tekil.uuid_of(object_id));
    known record;
    moment timestamptz;
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    end if;
    -- One of a person's calls at a time, so that the limit of a minute holds.
    perform from tekil.operator o where o.operator_id = me.operator_id for no key update;
    perform from tekil.idempotency_record r where r.operation_id = open_id for no key update;
    select * into known
      from (select p.operation_id, p.provider_id, p.status, p.stage from tekil.payment p
            union all
            select w.withdrawal_id, w.provider_id, w.status, null from tekil.withdrawal w
            union all
            select f.refund_id, f.provider_id, f.status, null from tekil.refund f) o
     where o.operation_id = tekil.uuid_of(ask_payment.object_id);
    if not found then
        return tekil.answer('no_such_object');
    end if;
    if coalesce(known.stage, known.status) <> 'Unknown' then
        return tekil.answer('object_state', jsonb_build_object('status', coalesce(known.stage, known.status)));
    end if;
    if not exists (select from tekil.provider v where v.provider_id = known.provider_id and v.can_inquiry) then
        return tekil.answer('cannot_be_asked');
    end if;
    moment := coalesce(ask_payment.at, clock_timestamp());
    if exists (select from tekil.ask_now a where a.operation_id = known.operation_id
                  and a.at > moment - interval '1 second' * tekil.limit_of('ask_pause', null, null, null))
       or (select count(distinct a.at) from tekil.ask_now a
            where a.operator_id = me.operator_id and a.at > moment - interval '1 minute' and a.at <> moment)
          >= tekil.limit_of('asks_a_minute', null, null, null) then
        return tekil.answer('too_often');
    end if;
    insert into tekil.ask_now (operation_id, operator_id, at) values (known.operation_id, me.operator_id, moment);
    update tekil.idempotency_record r set locked_until = moment
     where r.operation_id = open_id and r.status = 'Unknown' and r.lease_holder is null;
    perform tekil.prompt_inquiry(known.operation_id) where known.stage is not null; -- about its page or hold
    perform tekil.tell_key(known.operation_id, '{"act":"ask_now"}');
    return tekil.answer('done');
end
$$;

-- Has the provider asked at once how one Unknown payment ended: what console.ask_now does.
create or replace function tekil.ask_now(me tekil.operator, object_id text) returns jsonb
    language sql
    set search_path = pg_catalog
as $$
    select tekil.ask_payment(me, object_id, null)
$$;
