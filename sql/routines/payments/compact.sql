-- An ordinary charge is one row. These views derive its attempt, reservation and history, so readers see no difference.
-- See docs/data-model.md.

-- Every attempt: the stored ones, and the first one of a compact payment. The filter stands outside the union, because the
-- planner passes a join's key only into branches that have no WHERE.
create or replace view tekil.provider_attempt as
select a.operation_id, a.attempt, a.provider_id, a.lease_epoch, a.instance_id, a.request_body, a.send_before, a.state, a.http_status,
       a.answer_body, a.why, a.started_at, a.ended_at, a.provider_version, a.start_event, a.end_event, a.is_derived
  from (select s.operation_id, s.attempt, s.provider_id, s.lease_epoch, s.instance_id, s.request_body, s.send_before, s.state, s.http_status,
               s.answer_body, s.why, s.started_at, s.ended_at, s.provider_version, s.start_event, s.end_event, false as is_derived,
               true as is_there
          from tekil.stored_attempt s
        union all
        select p.operation_id, 1, p.provider_id, 1::bigint, p.accepted_by, null::text, p.send_before,
               case when p.completed_at is null then 'open' else 'answered' end, p.http_status,
               case when p.completed_at is not null then tekil.capture_json(p.operation_id, p.provider_reference, p.amount_minor, p.currency,
                                                             (select c.exponent from tekil.currency c where c.code = p.currency)) end,
               null::text, p.accepted_at, p.completed_at, p.provider_version, p.start_event, p.end_event, true,
               p.is_compact and p.send_before is not null and (p.completed_at is null or p.end_event is not null)
          from tekil.payment p) a
 where a.is_there;
grant select on tekil.provider_attempt to tekil_engine;

-- Every reservation: the stored ones, and those of compact payments. The filter stands outside, as in tekil.provider_attempt.
create or replace view tekil.balance_reservation as
select r.operation_id, r.account_id, r.amount_minor, r.currency, r.status, r.created_at, r.expires_at, r.ended_at, r.holder, r.is_indexed,
       r.is_derived
  from (select s.operation_id, s.account_id, s.amount_minor, s.currency, s.status, s.created_at, s.expires_at, s.ended_at, s.holder,
               s.is_indexed, false as is_derived, true as is_there
          from tekil.stored_reservation s
        union all
        select p.operation_id, p.account_id, p.amount_minor, p.currency, case when p.completed_at is null then 'Active' else 'Finalized' end,
               p.accepted_at, p.accepted_at + interval '24 hours', p.completed_at, 'payment'::text, false, true,
               p.is_compact and p.source = 'account'
          from tekil.payment p) r
 where r.is_there;
grant select on tekil.balance_reservation to tekil_engine;

-- Every state change: the stored ones, and the only one of a compact payment. The filter stands outside, as in tekil.provider_attempt.
create or replace view tekil.payment_history as
select h.operation_id, h.version, h.from_status, h.to_status, h.cause, h.instance_id, h.at
  from (select s.operation_id, s.version, s.from_status, s.to_status, s.cause, s.instance_id, s.at, true as is_there
          from tekil.payment_state_change s
        union all
        select p.operation_id, 2::bigint, 'Processing'::text, 'Completed'::text, 'captured'::text, p.accepted_by, p.completed_at,
               p.is_compact and p.status = 'Completed'
          from tekil.payment p) h
 where h.is_there;
grant select on tekil.payment_history to tekil_engine;

-- The provider references that payments had at a change of state, for look-ups by reference.
create or replace view tekil.payment_reference as
select s.operation_id, s.provider_reference from tekil.payment_state_change s
union all
select c.operation_id, c.provider_reference from tekil.compact_reference c;
grant select on tekil.payment_reference to tekil_engine;

-- Stores the derived rows of those payments that are compact and have this status, so that they can be changed. Readers see no
-- difference. Every way out of Processing but tekil.complete_charges begins with this.
create or replace function tekil.expand_payments(operation_ids uuid[], of_status text default 'Processing') returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    compact constant uuid[] := array(
        select p.operation_id from tekil.payment p
         where p.operation_id = any (operation_ids) and p.is_compact and p.status = of_status order by p.operation_id for no key update);
begin
    if cardinality(compact) = 0 then
        return;
    end if;
    with attempts as (
        insert into tekil.stored_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, send_before, state, http_status,
            answer_body, started_at, ended_at, provider_version, start_event, end_event)
        select a.operation_id, a.attempt, a.provider_id, a.lease_epoch, a.instance_id, a.send_before, a.state, a.http_status,
               a.answer_body, a.started_at, a.ended_at, a.provider_version, a.start_event, a.end_event
          from tekil.provider_attempt a where a.operation_id = any (compact) and a.is_derived),
    reservations as (
        insert into tekil.stored_reservation (operation_id, account_id, amount_minor, currency, status, created_at, expires_at, ended_at,
            is_indexed)
        select r.operation_id, r.account_id, r.amount_minor, r.currency, r.status, r.created_at, r.expires_at, r.ended_at, r.is_indexed
          from tekil.balance_reservation r where r.operation_id = any (compact) and r.is_derived)
    update tekil.payment p set is_compact = false, http_status = null, provider_version = null, send_before = null, start_event = null,
           end_event = null
     where p.operation_id = any (compact);
    if of_status = 'Completed' then
        insert into tekil.payment_state_change (operation_id, version, from_status, to_status, cause, instance_id, at)
        select p.operation_id, 2, 'Processing', 'Completed', 'captured', p.accepted_by, p.completed_at
          from tekil.payment p where p.operation_id = any (compact);
    end if;
end
$$;
grant execute on function tekil.expand_payments to tekil_engine;

-- Trigger that keeps the derived rows of a Completed compact payment as they are. Only the owner may correct them.
create or replace function tekil.keep_derived_history() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if (new.is_compact, new.status, new.completed_at, new.accepted_at, new.accepted_by, new.provider_reference, new.send_before, new.end_event)
       is distinct from
       (old.is_compact, old.status, old.completed_at, old.accepted_at, old.accepted_by, old.provider_reference, old.send_before, old.end_event)
       and not pg_has_role('tekil_owner', 'usage') then
        raise exception 'the history of payment % is append-only', old.operation_id using errcode = 'P0001';
    end if;
    return null;
end
$$;
create or replace trigger derived_history after update on tekil.payment
    for each row when (old.is_compact and old.completed_at is not null) execute function tekil.keep_derived_history();

-- Lets the owner UPDATE the two views that were tables in earlier releases. Routines write to the tables themselves.
-- The arguments are the table, and the condition that finds the old row ($2) in it.
create or replace function tekil.update_stored_row() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.expand_payments(array[p.operation_id], p.status) from tekil.payment p where p.operation_id = old.operation_id;
    execute (select format('update tekil.%I set %s where %s', tg_argv[0], string_agg(format('%1$I = ($1).%1$I', n.key), ', '), tg_argv[1])
               from jsonb_each(to_jsonb(new)) n where n.key = 'operation_id' or n.value <> to_jsonb(old) -> n.key)
      using new, old;
    return new;
end
$$;
create or replace trigger stored_row instead of update on tekil.provider_attempt
    for each row execute function tekil.update_stored_row('stored_attempt', 'operation_id = ($2).operation_id and attempt = ($2).attempt');
create or replace trigger stored_row instead of update on tekil.balance_reservation
    for each row execute function tekil.update_stored_row('stored_reservation', 'operation_id = ($2).operation_id');

-- The active reservations, without a scan of the table. Those of Processing payments are not indexed, and are found through
-- their records, so read this once for many accounts.
create or replace view tekil.active_reservation as
select b.operation_id, b.account_id, b.amount_minor from tekil.stored_reservation b where b.is_indexed and b.status = 'Active'
union all
select b.operation_id, b.account_id, b.amount_minor
  from tekil.idempotency_record r
 cross join lateral (select * from tekil.balance_reservation x where x.operation_id = r.operation_id offset 0) b
 where r.status = 'Processing' and not b.is_indexed and b.status = 'Active';
grant select on tekil.active_reservation to tekil_engine;
