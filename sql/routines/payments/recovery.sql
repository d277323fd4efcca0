-- The ways to end an Unknown operation without a new response from its provider.
--
-- The usual way is an inquiry, which goes through finish.sql. Here the evidence is a settlement file, operators'
-- approved request, or responses that were stored earlier. The operation then ends through tekil.end_operations like
-- any other, which raises its lease epoch, so an engine that still holds it can change nothing.
--
-- Nothing ends while a request may still reach the provider, because that request could make the decision wrong.
--
-- Locks: record, payment, reservation, accounts.

-- Ends an Unknown payment as charged, not_charged or, for a hold, authorized. amount_minor is what was charged; null
-- means the payment's own amount. Outcomes: done | not_unknown | amount | send_under_way.
create or replace function tekil.end_unknown_payment(operation_id uuid, resolution text, amount_minor bigint,
    cause text, posted_by text, moment timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    open_id constant uuid := tekil.open_step(end_unknown_payment.operation_id);
    decided tekil.finish_row;
    held tekil.payment;
    taken bigint;
    effects tekil.effect_row[];
begin
    if resolution not in ('charged', 'not_charged', 'authorized') then
        raise exception 'a payment is resolved as charged, not_charged or authorized' using errcode = '22023';
    end if;

    -- 1. Lock the record and the payment, and check that the resolution still applies.
    decided := tekil.decided_row(open_id, null);
    select * into held from tekil.payment p where p.operation_id = end_unknown_payment.operation_id for no key update;
    if coalesce(held.stage, held.status) is distinct from 'Unknown' or tekil.open_step(held.operation_id) <> open_id
       or resolution = 'authorized' and not tekil.may_be_authorized(held.operation_id) then
        return 'not_unknown';
    end if;
    if resolution = 'charged' then
        taken := coalesce(end_unknown_payment.amount_minor, held.captured_minor, held.amount_minor);
    end if;
    if taken <= 0 then
        return 'amount';
    end if;
    -- A new statement, which sees an attempt that was committed during the wait for the lock.
    if tekil.may_be_under_way(open_id, resolution <> 'charged') then
        return 'send_under_way';
    end if;

    -- 2. Compute the posting. What was taken beyond the payment's amount goes from clearing to suspense.
    if taken > held.amount_minor then
        perform tekil.system_account('clearing', held.currency, held.provider_id);
        perform tekil.system_account('suspense', held.currency, null);
    end if;
    effects := array(
        select tekil.effect_row(
                   operation_id => e.operation_id, part => e.part, line => e.line, account_id => e.account_id,
                   amount_minor => e.amount_minor, currency => e.currency, reservation_status => e.reservation_status)
          from tekil.resolution_effect(held.operation_id, resolution, taken) e);
    if taken > held.amount_minor then
        taken := held.amount_minor;
    end if;

    -- 3. End the open operation. A cancellation has succeeded exactly if the payment was not charged.
    decided.becomes := case when (decided.kind = 'cancellation') <> (resolution = 'not_charged') then 'Failed'
                            else 'Completed' end;
    decided.outcome := resolution;
    decided.code := cause;
    perform tekil.end_operations(array(select decided where decided.was in ('Processing', 'Unknown')), posted_by,
        instance => null, moment => moment, details => array[jsonb_build_object('chargedMinor', taken)::text],
        moves => array(select tekil.resolved_move(held, resolution, taken, cause) where held.stage is not null),
        resolution => effects);

    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts, at)
    values (held.merchant_id, held.idempotency_key, held.operation_id, 'resolved',
            jsonb_strip_nulls(jsonb_build_object('resolution', resolution, 'cause', cause, 'by', posted_by,
                                                 'chargedMinor', taken)), moment);
    if resolution = 'charged' and held.stage is null then
        perform tekil.ask_for_aliases(array[held.operation_id]);
    end if;
    return 'done';
end
$$;
grant execute on function tekil.end_unknown_payment(uuid, text, bigint, text, text, timestamptz) to tekil_engine;

-- Ends an Unknown refund as refunded or not_refunded, or a withdrawal as paid or not_paid.
-- Outcomes: done | not_unknown | send_under_way.
create or replace function tekil.end_unknown(kind text, id uuid, resolution text, cause text, posted_by text,
    moment timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    executed constant text := tekil.outcome_name(kind, 'captured');
    becomes constant text := case resolution when executed then 'Completed' else 'Failed' end;
    decided tekil.finish_row := tekil.decided_row(id, becomes);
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

-- Fails an Unknown operation if the stored responses of all its `attempts` show that nothing moved, and no other
-- evidence says that the provider has it. `proof` is declined or refused, or null if they do not show that.
-- It stays in the queue if it is not Unknown yet, or was sent again meanwhile. Returns whether it failed.
create or replace function tekil.end_reevaluation(id uuid, attempts int, proof text, code text, http_status int,
    instance uuid) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    held record;
begin
    select r.kind, r.status, r.lease_epoch into held
      from tekil.idempotency_record r where r.operation_id = id for no key update;
    if held.status = 'Processing'
       or attempts <> (select count(*) from tekil.provider_attempt a where a.operation_id = id) then
        return false;
    end if;

    delete from tekil.reevaluation e where e.operation_id = id;
    if proof is null or held.status is distinct from 'Unknown' or tekil.provider_evidence(id) is not null then
        return false;
    end if;

    perform tekil.finish_operations(
        operation_ids => array[id], lease_epochs => array[held.lease_epoch], outcomes => array[proof],
        codes => array[code], http_statuses => array[http_status], instance => instance, asked => '{false}',
        attempts => '{null}', references_ => '{null}', answers => '{null}');
    perform tekil.write_audit('engine', null, 'engine ' || instance, held.kind || '.reevaluate', held.kind || ' ' || id,
        null, jsonb_build_object('proof', proof, 'code', code, 'httpStatus', http_status, 'attempts', attempts));
    return true;
end
$$;
grant execute on function tekil.end_reevaluation(uuid, int, text, text, int, uuid) to tekil_engine;

-- Schedules an inquiry for prepared charges that were completed without the response that has their other ids.
create or replace function tekil.ask_for_aliases(operation_ids uuid[]) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.late_inquiry (operation_id, provider_id, due_at, for_aliases)
    select p.operation_id, p.provider_id, clock_timestamp(), true
      from tekil.payment p
      join tekil.prepared_charge c on c.provider_id = p.provider_id and c.reference = p.provider_reference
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
    outcome constant text :=
        tekil.end_unknown_payment(operation_id, resolution, amount_minor, cause, posted_by, moment);
begin
    if outcome = 'done' then
        perform tekil.record_override('payment.override', 'payment ' || operation_id,
            jsonb_build_object('resolution', resolution, 'amountMinor', amount_minor, 'cause', cause,
                               'statedName', posted_by));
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

-- Releases a stopping engine's leases, except those with an open attempt, so that another engine continues at once.
-- Returns their number.
create or replace function tekil.release_leases(operation_ids uuid[], lease_epochs bigint[], instance uuid)
    returns bigint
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

    -- A new statement, which sees an attempt that was committed during the wait for the lock.
    with freed as (
        update tekil.idempotency_record r
           set lease_holder = null, lease_epoch = r.lease_epoch + 1, locked_until = clock_timestamp()
         where r.operation_id = any (held)
           and not exists (select from tekil.provider_attempt a
                            where a.operation_id = r.operation_id and a.state = 'open')
        returning r.merchant_id, r.idempotency_key, r.operation_id)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id)
    select f.merchant_id, f.idempotency_key, f.operation_id, 'released', instance from freed f;
    get diagnostics released = row_count;
    return released;
end
$$;
grant execute on function tekil.release_leases(uuid[], bigint[], uuid) to tekil_engine;
