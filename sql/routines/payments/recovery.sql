-- What ends an operation that its engine left open.

-- Gives back, at the end of an engine, what it holds and has no open attempt, so that another one goes on at once.
-- Returns how many.
create or replace function tekil.release_leases(operation_ids uuid[], lease_epochs bigint[], instance uuid) returns bigint
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    held uuid[];
    released bigint;
begin
    select coalesce(array_agg(l.operation_id), '{}') into held
      from (select r.operation_id from unnest(operation_ids, lease_epochs) as i (operation_id, lease_epoch)
              join tekil.idempotency_record r on r.operation_id = i.operation_id and r.lease_epoch = i.lease_epoch
             where r.status in ('Processing', 'Unknown') and r.lease_holder = instance
             order by r.merchant_id, r.idempotency_key for no key update of r) l;

    -- A new statement: an attempt that was committed while the lock was waited for is seen.
    with freed as (
        update tekil.idempotency_record r
           set lease_holder = null, lease_epoch = r.lease_epoch + 1, locked_until = clock_timestamp()
         where r.operation_id = any (held)
           and not exists (select from tekil.provider_attempt a where a.operation_id = r.operation_id and a.state = 'open')
        returning r.merchant_id, r.idempotency_key, r.operation_id)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id)
    select f.merchant_id, f.idempotency_key, f.operation_id, 'released', instance from freed f;
    get diagnostics released = row_count;
    return released;
end
$$;
grant execute on function tekil.release_leases(uuid[], bigint[], uuid) to tekil_engine;

-- Ends the re-evaluation of a payment or refund. With a proof (declined | refused), the stored responses of all its `attempts`
-- show that nothing moved, so it fails, unless other evidence says that the provider has it. Returns whether it failed.
-- It stays in the queue if it is not Unknown yet, or was sent again since the responses were read.
create or replace function tekil.end_reevaluation(id uuid, attempts int, proof text, code text, http_status int, instance uuid)
    returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    held record;
begin
    select r.kind, r.status, r.lease_epoch into held from tekil.idempotency_record r where r.operation_id = id for no key update;
    if held.status = 'Processing' or attempts <> (select count(*) from tekil.provider_attempt a where a.operation_id = id) then
        return false;
    end if;
    delete from tekil.reevaluation e where e.operation_id = id;
    if proof is null or held.status is distinct from 'Unknown' or tekil.provider_evidence(id) is not null then
        return false;
    end if;
    perform tekil.finish_operations(array[id], array[held.lease_epoch], '{null}', array[proof], '{null}', array[code],
                array[http_status], '{null}', instance, '{false}');
    perform tekil.write_audit('engine', null, 'engine ' || instance, held.kind || '.reevaluate', held.kind || ' ' || id, null,
        jsonb_build_object('proof', proof, 'code', code, 'httpStatus', http_status, 'attempts', attempts));
    return true;
end
$$;
grant execute on function tekil.end_reevaluation(uuid, int, text, text, int, uuid) to tekil_engine;

-- Ends an Unknown payment by what people have proved, in one transaction: charged (of amount_minor; null: its own amount),
-- not_charged, or for a hold authorized. The state, the record's answer, the reservation, the ledger, the message and the history go together, and
-- the lease epoch rises, so that whoever held it can change nothing any more.
-- Outcomes: done | not_unknown | send_under_way (an attempt is open, or unless charged one may still arrive) | amount.
-- Locks: record, payment, reservation, accounts.
create or replace function tekil.end_unknown_payment(operation_id uuid, resolution text, amount_minor bigint, cause text,
    posted_by text, moment timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.payment;
    decided tekil.finish_row;
    effects tekil.effect_row[];
    open_id constant uuid := tekil.open_step(end_unknown_payment.operation_id);
    taken bigint;
begin
    if resolution not in ('charged', 'not_charged', 'authorized') then
        raise exception 'a payment is resolved as charged, not_charged or authorized' using errcode = '22023';
    end if;
    decided := tekil.decided_row(open_id, null);
    select * into held from tekil.payment p where p.operation_id = end_unknown_payment.operation_id for no key update;
    if coalesce(held.stage, held.status) is distinct from 'Unknown' or tekil.open_step(held.operation_id) <> open_id
       or resolution = 'authorized' and not tekil.may_be_authorized(held.operation_id) then
        return 'not_unknown';
    end if;
    taken := case resolution when 'charged' then coalesce(end_unknown_payment.amount_minor, held.captured_minor, held.amount_minor) end;
    if taken <= 0 then
        return 'amount';
    end if;
    -- A new statement: an attempt that was committed while the lock was waited for is seen.
    if tekil.may_be_under_way(open_id, resolution <> 'charged') then
        return 'send_under_way';
    end if;
    if taken > held.amount_minor then
        perform tekil.system_account('clearing', held.currency, held.provider_id);
        perform tekil.system_account('suspense', held.currency, null);
    end if;
    effects := array(select row (e.operation_id, e.part, e.line, e.account_id, e.amount_minor, e.currency, e.reservation_status)::tekil.effect_row
                       from tekil.resolution_effect(held.operation_id, resolution, taken) e);
    taken := case when taken > held.amount_minor then held.amount_minor else taken end;
    decided.becomes := case when (decided.kind = 'cancellation') <> (resolution = 'not_charged') then 'Failed' else 'Completed' end;
    decided.outcome := resolution;
    decided.code := cause;
    perform tekil.end_operations(array(select decided where decided.was in ('Processing', 'Unknown')), posted_by, null, moment,
        array[jsonb_build_object('chargedMinor', taken)::text],
        array(select tekil.resolved_move(held, resolution, taken, cause) where held.stage is not null), effects);
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts, at)
    values (held.merchant_id, held.idempotency_key, held.operation_id, 'resolved',
            jsonb_strip_nulls(jsonb_build_object('resolution', resolution, 'cause', cause, 'by', posted_by, 'chargedMinor', taken)), moment);
    perform tekil.ask_for_aliases(array[held.operation_id]) where resolution = 'charged' and held.stage is null;
    return 'done';
end
$$;
grant execute on function tekil.end_unknown_payment(uuid, text, bigint, text, text, timestamptz) to tekil_engine;

-- Ends an Unknown refund (refunded | not_refunded) or withdrawal (paid | not_paid) on evidence that the engine has not seen itself.
-- Outcomes: done | not_unknown | send_under_way (an attempt is open, or one may still arrive).
create or replace function tekil.end_unknown(kind text, id uuid, resolution text, cause text, posted_by text, moment timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    executed constant text := tekil.outcome_name(kind, 'captured');
    decided tekil.finish_row := tekil.decided_row(id, case resolution when executed then 'Completed' else 'Failed' end);
begin
    if (resolution in (executed, 'not_' || executed)) is not true then
        raise exception 'a % is resolved as % or not_%', kind, executed, executed using errcode = '22023';
    elsif (decided.kind, decided.was) is distinct from (kind, 'Unknown') then
        return 'not_unknown';
    elsif tekil.may_be_under_way(id, resolution <> executed) then
        return 'send_under_way';
    end if;
    decided.outcome := resolution;
    decided.code := cause;
    perform tekil.lock_payments(array[id]);
    perform tekil.end_operations(array[decided], posted_by, null, moment);
    return 'done';
end
$$;
grant execute on function tekil.end_unknown to tekil_engine;

-- Schedules an inquiry for prepared charges that were completed without the provider's response, which has their aliases.
create or replace function tekil.ask_for_aliases(operation_ids uuid[]) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.late_inquiry (operation_id, provider_id, due_at, for_aliases)
    select p.operation_id, p.provider_id, clock_timestamp(), true
      from tekil.payment p join tekil.prepared_charge c on c.provider_id = p.provider_id and c.reference = p.provider_reference
     where p.operation_id = any (operation_ids)
    on conflict do nothing
$$;
grant execute on function tekil.ask_for_aliases(uuid[]) to tekil_engine;

-- The owner's emergency way to resolve an Unknown payment without approval. See tekil.end_unknown_payment.
create or replace function tekil.resolve_payment(operation_id uuid, resolution text, amount_minor bigint, cause text,
    posted_by text, moment timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    outcome constant text := tekil.end_unknown_payment(operation_id, resolution, amount_minor, cause, posted_by, moment);
begin
    if outcome = 'done' then
        perform tekil.record_override('payment.override', 'payment ' || operation_id,
            jsonb_build_object('resolution', resolution, 'amountMinor', amount_minor, 'cause', cause, 'statedName', posted_by));
    end if;
    return outcome;
end
$$;
grant execute on function tekil.resolve_payment(uuid, text, bigint, text, text, timestamptz) to tekil_engine;

-- The owner's emergency way to resolve an Unknown refund without approval. See tekil.end_unknown.
create or replace function tekil.resolve_refund(refund_id uuid, resolution text, cause text, posted_by text,
    moment timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    outcome constant text := tekil.end_unknown('refund', refund_id, resolution, cause, posted_by, moment);
begin
    if outcome = 'done' then
        perform tekil.record_override('refund.override', 'refund ' || refund_id,
            jsonb_build_object('resolution', resolution, 'cause', cause, 'statedName', posted_by));
    end if;
    return outcome;
end
$$;
grant execute on function tekil.resolve_refund(uuid, text, text, text, timestamptz) to tekil_engine;
