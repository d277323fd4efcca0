-- needs: stages/staged_json overview/count_transitions
-- Derives the status that the merchant sees: a final one, else the state of the open step, else Unknown while there is a doubt,
-- else what the provider has confirmed. A change gets its history, message and counters. The caller holds the payment.
create or replace function tekil.update_stage(id uuid, cause text, instance uuid, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    paid tekil.payment;
    was text;
    becomes text;
    reason text;
    has_message boolean;
begin
    select p.stage, case when p.completed_at is not null then s.reached
                         else coalesce(o.status, case when s.doubt is null then s.reached else 'Unknown' end) end,
           coalesce(o.unknown_reason, s.doubt)
      into was, becomes, reason
      from tekil.payment p
      join tekil.staged_payment s on s.payment_id = p.operation_id
      left join tekil.payment_step o on o.payment_id = id and o.completed_at is null
     where p.operation_id = id;
    if becomes = was then
        update tekil.payment p set unknown_reason = reason where p.operation_id = id and was = 'Unknown' and p.unknown_reason <> reason;
        return;
    end if;
    -- A refused capture leaves the payment as it was, which is news only after Unknown.
    has_message := case becomes when 'Authorized' then was <> 'Processing' or not exists (
                                     select from tekil.payment_state_change c where c.operation_id = id and c.to_status = becomes)
                                else becomes not in ('Processing', 'AwaitingCustomer') end;
    update tekil.payment p
       set stage = becomes, unknown_reason = case becomes when 'Unknown' then reason else p.unknown_reason end,
           message_sequence = p.message_sequence + has_message::int, version = p.version + 1, updated_at = moment
     where p.operation_id = id
    returning * into paid;
    insert into tekil.payment_state_change (operation_id, version, from_status, to_status, cause, instance_id, at, provider_reference)
    values (id, paid.version, was, becomes, cause, instance, moment, paid.provider_reference);
    if has_message then
        insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at)
        values (id, paid.message_sequence, 'Payment' || becomes, case when paid.completed_at is null then tekil.staged_json(id) end,
                moment, moment);
    end if;
    perform tekil.count_transitions('stage', '{}', array[id], coalesce(instance, '00000000-0000-0000-0000-000000000000'), moment);
end
$$;
revoke all on function tekil.update_stage from public;
grant execute on function tekil.update_stage to tekil_engine;
