-- A withdrawal's own part of the accept and the finish, and its wait for approval. See docs/withdrawals.md.

-- Writes the new withdrawals among the requests. One with a verdict of tekil.post is Failed. One that needs approval gets a request, and
-- its record is not due until that is decided. It runs as the owner, because an engine cannot write requests.
-- The caller keeps the merchants' other withdrawals from being accepted meanwhile.
create or replace function tekil.write_withdrawals(requests tekil.request_row[], verdicts jsonb, moment timestamptz) returns setof tekil.change_row
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    limits record;
    used numeric;
    reasons jsonb := '{}';
begin
    for limits in
        select g.*, m.approve_above * 10::numeric ^ c.exponent as threshold, coalesce(m.daily_limit, m.approve_above) * 10::numeric ^ c.exponent as daily
          from (select r.merchant_id, r.currency, array_agg(distinct r.provider_id) as providers,
                       array_agg(r.operation_id order by q.ordinality) as ids, array_agg(r.amount_minor order by q.ordinality) as amounts
                  from unnest(requests) with ordinality q join tekil.idempotency_record r on r.operation_id = q.operation_id
                 where q.kind = 'withdrawal' group by r.merchant_id, r.currency) g
          join tekil.merchant m on m.merchant_id = g.merchant_id join tekil.currency c on c.code = g.currency
    loop
        perform tekil.system_account('clearing', limits.currency, v.id) from unnest(limits.providers) v (id)
          where not exists (select from tekil.account a where a.kind = 'system' and a.purpose = 'clearing'
                               and (a.currency, a.provider_id) = (limits.currency, v.id));
        continue when limits.daily is null;
        used := tekil.daily_use_minor(limits.merchant_id, limits.currency);
        for i in 1 .. cardinality(limits.ids) loop
            continue when verdicts ? limits.ids[i]::text;
            if limits.amounts[i] > least(limits.threshold, limits.daily - used) then
                reasons[limits.ids[i]::text] := to_jsonb(case when limits.amounts[i] > limits.threshold then 'above_threshold' else 'daily_limit' end);
            else
                used := used + limits.amounts[i];
            end if;
        end loop;
    end loop;
    return query
    with made as (
        insert into tekil.withdrawal as w (withdrawal_id, merchant_id, idempotency_key, reference, account_id, provider_id, amount_minor, currency,
            destination, description, metadata, status, approval, sendable_at, decline_code, message_sequence, created_at, completed_at)
        select r.operation_id, r.merchant_id, r.idempotency_key, r.invoice_id, q.account_id, r.provider_id, r.amount_minor, r.currency,
               r.destination, r.description, r.metadata, coalesce(v.status, 'Processing'),
               case when reasons ? r.operation_id::text then 'pending' end, case when not reasons ? r.operation_id::text then r.created_at end,
               v.code, (v.code is not null)::int, r.created_at, v.at
          from unnest(requests) q join tekil.idempotency_record r on r.operation_id = q.operation_id
          left join (values ('Failed', 'insufficient_funds', moment)) v (status, code, at) on verdicts ? q.operation_id::text
         where q.kind = 'withdrawal'
        returning tekil.withdrawal_change(w, null, nullif(w.status, 'Processing'), jsonb_build_object('code', w.decline_code,
            'step', case w.status when 'Failed' then 'declined' else 'accepted' end, 'needsApproval', reasons -> w.withdrawal_id::text)) as change)
    select (m.change).* from made m;
    perform tekil.request_withdrawal(w, a.value) from jsonb_each_text(reasons) a join tekil.withdrawal w on w.withdrawal_id = a.key::uuid;
end
$$;
grant execute on function tekil.write_withdrawals to tekil_engine;

-- Whether a withdrawal keeps others from using its reference. A Failed one does if it was paid after all, or a case says so.
create or replace function tekil.uses_reference(w tekil.withdrawal) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return w.status <> 'Failed' or tekil.withdrawn_minor(w.withdrawal_id) >= (case when w.returned_at is null then 1 else w.amount_minor end) or exists (
        select from tekil.reconciliation_case c
         where c.kind in ('withdrawal_contradicted', 'withdrawal_mismatch') and c.subject = w.withdrawal_id and c.state = 'open');
end
$$;
grant execute on function tekil.uses_reference to tekil_engine;

-- What counts toward a merchant's daily limit: the withdrawals of the last 24 hours that needed no approval, unless they failed or
-- were returned.
create or replace function tekil.daily_use_minor(merchant bigint, currency text) returns numeric
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select coalesce(sum(w.amount_minor), 0) from tekil.withdrawal w
             where w.merchant_id = merchant and w.created_at > now() - interval '24 hours'
               and w.currency = daily_use_minor.currency and w.approval is null and w.status <> 'Failed' and w.returned_at is null);
end
$$;

-- Opens the approval request of a withdrawal that was just accepted, and parks its record.
create or replace function tekil.request_withdrawal(w tekil.withdrawal, reason text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    look constant tekil.action_look := tekil.look_at_action('send_withdrawal', w.withdrawal_id::text, null, null);
    moment constant timestamptz := clock_timestamp();
    due constant timestamptz := moment + interval '1 hour' * tekil.limit_of('valid_for', 'send_withdrawal', null, null);
begin
    insert into tekil.action_request (request_id, kind, object_id, object_version, effect, effect_hash, amount_minor, currency,
        reason_code, reason, evidence, facts, deciders_needed, created_at, updated_at, expires_at)
    values (w.withdrawal_id, 'send_withdrawal', look.object_id, look.object_version, look.effect, look.effect_hash, w.amount_minor,
            w.currency, reason, w.reference, '{}', look.facts,
            tekil.deciders_for('send_withdrawal', w.amount_minor, w.currency, look.effect), moment, moment, due);
    update tekil.stored_reservation b set expires_at = due + interval '24 hours' where b.operation_id = w.withdrawal_id;
    update tekil.idempotency_record r
       set lease_epoch = r.lease_epoch + 1, lease_holder = null, locked_until = '9999-12-31 00:00:00+00'
     where r.operation_id = w.withdrawal_id;
end
$$;

-- Ends a withdrawal's wait: approved | rejected | expired | stale. The caller holds its request.
-- Without approval it fails at once, unless a restore may have lost its approval and its attempt. Then it can no longer be sent,
-- and recovery asks the provider before the money is released.
create or replace function tekil.end_approval(id uuid, verdict text, is_restored boolean) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    decided tekil.finish_row := tekil.decided_row(id, 'Failed');
    moment constant timestamptz := clock_timestamp();
    made tekil.withdrawal;
begin
    update tekil.withdrawal w set approval = verdict, sendable_at = case verdict when 'approved' then moment end, version = w.version + 1
     where w.withdrawal_id = id and w.approval = 'pending'
    returning * into made;
    if not found then
        return;
    end if;
    perform tekil.note_withdrawal(made, null, jsonb_build_object('step', verdict,
        'code', case verdict when 'stale' then tekil.send_obstacle('withdrawal', id) end), null, moment);
    if verdict = 'approved' or is_restored or exists (select from tekil.provider_attempt a where a.operation_id = id)
       or made.created_at < pg_postmaster_start_time() and (select v.can_inquiry from tekil.provider v where v.provider_id = made.provider_id) then
        update tekil.idempotency_record r set locked_until = moment where r.operation_id = id and r.lease_holder is null;
    else
        decided.outcome := 'not_paid';
        decided.code := verdict;
        perform tekil.end_operations(array[decided], 'request ' || id, null, moment);
    end if;
end
$$;

-- The withdrawals' row update in tekil.end_operations. One that is returned while it is open fails.
create or replace function tekil.end_withdrawals(decided tekil.finish_row[], posted_by text, instance uuid, moment timestamptz)
    returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query
    with changed as (
        update tekil.withdrawal w
           set status = d.becomes, approval = case when w.approval = 'pending' and d.becomes <> 'Processing' then 'stale' else w.approval end,
               decline_code = c.decline_code, failure_code = case when c.failure_code is null or w.sendable_at is not null then c.failure_code
                   when w.approval = 'rejected' then 'rejected' when w.approval = 'expired' then 'approval_expired' else 'not_approved' end,
               unknown_reason = coalesce(c.unknown_reason, w.unknown_reason), provider_reference = coalesce(d.reference, w.provider_reference),
               returned_at = case d.outcome when 'returned' then moment end, return_code = case d.outcome when 'returned' then d.code end,
               version = w.version + (d.becomes <> w.status)::int, message_sequence = w.message_sequence + (d.becomes <> d.was)::int,
               completed_at = case when c.is_final then moment end
          from unnest(decided) d, tekil.outcome_codes(d, posted_by, instance) c
         where w.withdrawal_id = d.operation_id and d.kind = 'withdrawal'
        returning tekil.withdrawal_change(w, d.was, w.status, c.facts) as change)
    select (c.change).* from changed c where (c.change).becomes <> (c.change).was;
end
$$;
grant execute on function tekil.end_withdrawals to tekil_engine;

-- What a withdrawal's end posts. If it was paid, its account is debited and the provider's clearing account credited.
create or replace function tekil.withdrawal_effect(w tekil.withdrawal, is_paid boolean) returns tekil.effect_row[]
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select array[tekil.effect_row(
                       operation_id => w.withdrawal_id, part => 'reservation', account_id => w.account_id,
                       amount_minor => w.amount_minor, currency => w.currency,
                       reservation_status => case when is_paid then 'Finalized' else 'Released' end)]
                   || case when is_paid
                           then tekil.entry_pair(w.withdrawal_id, w.account_id, a.account_id, w.amount_minor,
                                                 w.currency)
                           else '{}' end
              from tekil.account a
             where a.kind = 'system' and a.purpose = 'clearing' and a.currency = w.currency
               and a.provider_id = w.provider_id);
end
$$;
grant execute on function tekil.withdrawal_effect to tekil_engine;

-- A step in a withdrawal's history for tekil.record_changes. If it has a message, the row already has its number.
create or replace function tekil.withdrawal_change(w tekil.withdrawal, was text, message text, facts jsonb)
    returns tekil.change_row
    language sql stable
return tekil.change_row(
    subject => 'Withdrawal', id => w.withdrawal_id, owner_id => w.withdrawal_id, was => was, becomes => w.status,
    sequence => case when message is not null then w.message_sequence end, message => message,
    body => case when message is not null then tekil.withdrawal_json(w) end,
    merchant_id => w.merchant_id, owner_key => w.idempotency_key,
    facts => jsonb_strip_nulls(jsonb_build_object('status', w.status) || facts));
grant execute on function tekil.withdrawal_change to tekil_engine;

-- Adds `facts` to a withdrawal's history, and sends `message`; either may be null. The caller holds the withdrawal's row.
create or replace function tekil.note_withdrawal(w tekil.withdrawal, message text, facts jsonb, instance uuid, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    change tekil.change_row;
begin
    update tekil.withdrawal x set message_sequence = x.message_sequence + 1 where x.withdrawal_id = w.withdrawal_id and message is not null
    returning x.message_sequence into w.message_sequence;
    change := tekil.withdrawal_change(w, null, message, facts);
    change.body := case message when 'Corrected' then tekil.with_correction(change.body, w.withdrawal_id) else change.body end;
    perform tekil.record_changes(array[change], instance, moment);
end
$$;
grant execute on function tekil.note_withdrawal to tekil_engine;

-- The JSON that a merchant gets for a withdrawal, in responses and in messages.
create or replace function tekil.withdrawal_json(w tekil.withdrawal) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    digits constant int := (select c.exponent from tekil.currency c where c.code = w.currency);
    provider constant text := (select to_json(v.name)::text from tekil.provider v where v.provider_id = w.provider_id);
begin
    return '{"withdrawalId":"' || w.withdrawal_id || '","reference":' || to_json(w.reference)::text
        || ',"status":"' || case when w.status = 'Completed' and w.returned_at is not null then 'Returned' else w.status end || '"'
        || case w.approval when 'pending' then ',"awaitingApproval":true' else '' end
        || ',"accountId":' || coalesce(w.account_id::text, 'null')
        || ',"amount":"' || tekil.amount_text(w.amount_minor, digits) || '","currency":"' || w.currency
        || '","provider":' || provider
        || coalesce(',"destination":{"token":' || to_json(w.destination)::text || '}', '')
        || ',"providerReference":' || coalesce(to_json(w.provider_reference)::text, 'null')
        || coalesce(',"description":' || to_json(w.description)::text, '') || coalesce(',"metadata":' || w.metadata, '')
        || coalesce(',"declineCode":' || to_json(w.decline_code)::text, '')
        || coalesce(',"failureCode":' || to_json(w.failure_code)::text, '')
        || case w.status when 'Failed' then ',"retry":"new-key"' else '' end
        || coalesce(',"returnedAt":"' || tekil.utc_text(w.returned_at) || '"', '')
        || coalesce(',"returnCode":' || to_json(w.return_code)::text, '')
        || ',"createdAt":"' || tekil.utc_text(w.created_at)
        || '","completedAt":' || coalesce('"' || tekil.utc_text(w.completed_at) || '"', 'null') || '}';
end
$$;
grant execute on function tekil.withdrawal_json to tekil_engine;

-- The JSON of a merchant's withdrawal, also while it is only claimed.
create or replace function tekil.withdrawal_body(merchant bigint, id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select coalesce((select tekil.withdrawal_json(w) from tekil.withdrawal w where w.withdrawal_id = id and w.merchant_id = merchant),
                            (select tekil.withdrawal_json(jsonb_populate_record(null::tekil.withdrawal,
                                        to_jsonb(r) || jsonb_build_object('withdrawal_id', id, 'reference', r.invoice_id)))
                               from tekil.idempotency_record r where r.operation_id = id and r.merchant_id = merchant and r.kind = 'withdrawal')));
end
$$;
grant execute on function tekil.withdrawal_body to tekil_engine;
