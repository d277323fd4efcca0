-- Follow-ups keep a payment in the inbox when nothing in its state says that it needs an operator. A refund that the
-- provider did not make waits until it is repeated or dismissed, because the customer still expects the money. A
-- referral from support waits until operations dismisses it with an answer.

-- The follow-ups that wait. A failed refund stops waiting while a correction says that it was made after all.
create or replace view tekil.open_follow_up as
select u.follow_up_id, u.kind, u.payment_id, u.refund_id, u.opened_at,
       (select f.amount_minor from tekil.refund f where f.refund_id = u.refund_id) as refund_minor
  from tekil.follow_up u
 where u.closed_at is null
   and (select k.outcome from tekil.correction k where k.object_id = u.refund_id order by k.sequence desc limit 1)
       is distinct from 'Completed';

-- The refund of an extra charge needs none: its case waits until the charge is refunded.
create or replace function tekil.open_refund_follow_up() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    insert into tekil.follow_up (kind, payment_id, refund_id, opened_at)
    values ('failed_refund', new.operation_id, new.refund_id, clock_timestamp())
    on conflict (refund_id) do update set opened_at = excluded.opened_at, closed_at = null;
    return null;
end
$$;

create or replace trigger needs_follow_up after update of status, reversed_at on tekil.refund
    for each row when (new.charge_reference is null
        and (new.status = 'Failed' and old.status <> 'Failed'
             or new.reversed_at is not null and old.reversed_at is null))
    execute function tekil.open_refund_follow_up();

-- A new refund repeats the oldest failed one of the same amount. If it fails too, it gets its own follow-up.
create or replace function tekil.close_repeated_refund() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
begin
    update tekil.follow_up u set closed_at = clock_timestamp()
     where u.follow_up_id = (select min(o.follow_up_id + 0) from tekil.open_follow_up o
                              where o.payment_id = new.operation_id and o.refund_minor = new.amount_minor);
    return null;
end
$$;

create or replace trigger repeats_failed after insert on tekil.refund
    for each row when (new.charge_reference is null and new.status <> 'Failed')
    execute function tekil.close_repeated_refund();

create or replace trigger notify_consoles after insert or update on tekil.follow_up
    for each row execute function tekil.notify_consoles('work');

-- Adds a note to a payment and puts the payment in operations' inbox: what console.refer does.
create or replace function tekil.refer(me tekil.operator, payment text, note text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    known constant text := tekil.desk_object('payment', payment);
    problem constant text := tekil.text_problem(note, 4000, true);
begin
    if me.role is distinct from 'support' and not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    end if;
    if known is null or problem is not null then
        return tekil.answer(case when known is null then 'no_such_object' else problem end);
    end if;
    insert into tekil.desk_note (kind, object_id, note, operator_id, at)
    values ('payment', known, refer.note, me.operator_id, clock_timestamp());
    insert into tekil.follow_up (kind, payment_id, opened_at) values ('referral', known::uuid, clock_timestamp())
    on conflict do nothing;
    return tekil.answer('done');
end
$$;

-- Ends a follow-up without moving money. The reason stays as a note on its payment, written at closed_at.
create or replace function tekil.dismiss(me tekil.operator, kind text, object_id text, reason text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    problem constant text := tekil.text_problem(reason, 4000, true);
    moment constant timestamptz := clock_timestamp();
    payment uuid;
begin
    if not tekil.works_on_desk(me.role) or problem is not null then
        return tekil.answer(case when tekil.works_on_desk(me.role) then problem else 'not_allowed' end);
    end if;
    update tekil.follow_up u set closed_at = moment
     where u.follow_up_id = substring(object_id from '^[0-9]{1,18}$')::bigint and u.kind = dismiss.kind
       and u.closed_at is null
    returning u.payment_id into payment;
    if not found then
        return tekil.answer('object_state');
    end if;
    insert into tekil.desk_note (kind, object_id, note, operator_id, at)
    values ('payment', payment::text, reason, me.operator_id, moment);
    return tekil.answer('done');
end
$$;
