-- needs: people/answer people/tell_key people/uuid_of desk/works_on_desk actions/limit_of stages/open_step stages/prompt_inquiry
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
revoke all on function tekil.ask_payment(tekil.operator, text, timestamptz) from public;
