-- needs: operations/change_row stages/confirm_stages stages/staged_json
-- The row update of staged payments, which the caller holds. The merchant sees a final status, else the state of the open step, else
-- Unknown while there is a doubt, else what the provider has confirmed.
-- While a partial capture is open, the payment already has its amount, so that a settlement line can match. An earlier reference becomes
-- a late alias, so that a line that came before the new one was known is matched again.
create or replace function tekil.move_stages(moves tekil.stage_move[], moment timestamptz) returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    changes tekil.change_row[];
begin
    perform tekil.confirm_stages(moves, moment);
    with planned as materialized (
        select m.*, p.stage as was, k.becomes, p.provider_id, p.provider_reference, k.becomes in ('Completed', 'Failed', 'Canceled') as ends,
               case k.becomes when 'Unknown' then coalesce(o.unknown_reason, s.doubt) else p.unknown_reason end as reason,
               nullif(case when m.reaches = 'Completed' then m.charged_minor when o.kind = 'capture' then o.amount_minor end, p.amount_minor) as captured,
               -- A refused capture leaves the payment as it was, which is news only after Unknown.
               k.becomes not in (p.stage, 'Processing', 'AwaitingCustomer') and ((p.stage, k.becomes) <> ('Processing', 'Authorized')
                   or (select true from tekil.payment_state_change c where c.operation_id = m.payment_id and c.to_status = 'Authorized' limit 1) is null) as has_message
          from unnest(moves) m join tekil.payment p on p.operation_id = m.payment_id join tekil.staged_payment s on s.payment_id = m.payment_id
          left join lateral (select * from tekil.payment_step x where x.payment_id = m.payment_id and x.completed_at is null offset 0) o on true
          cross join lateral (select case when m.reaches in ('Completed', 'Failed', 'Canceled') then m.reaches
              else coalesce(o.status, case when s.doubt is null then s.reached else 'Unknown' end) end as becomes) k
         where p.completed_at is null),
    aliases as (
        insert into tekil.charge_alias (provider_id, alias, reference, operation_id, is_late)
        select m.provider_id, m.provider_reference, m.reference, m.payment_id, true from planned m where m.reference <> m.provider_reference
        on conflict do nothing),
    changed as (
        update tekil.payment p
           set stage = m.becomes, status = case when m.ends then replace(m.becomes, 'Canceled', 'Failed') else p.status end,
               completed_at = case when m.ends then moment end, decline_code = m.decline_code, failure_code = m.failure_code,
               unknown_reason = m.reason, provider_reference = coalesce(m.reference, p.provider_reference), captured_minor = m.captured,
               charged_back_minor = least(p.charged_back_minor, m.captured), message_sequence = p.message_sequence + m.has_message::int,
               version = p.version + (m.becomes <> m.was)::int, updated_at = case m.becomes when m.was then p.updated_at else moment end
          from planned m
         where p.operation_id = m.payment_id and (m.becomes, m.reason, m.captured, coalesce(m.reference, p.provider_reference))
               is distinct from (p.stage, p.unknown_reason, p.captured_minor, p.provider_reference)
        returning row ('Payment', p.operation_id, p.operation_id, m.was, m.becomes, p.version, m.cause, p.provider_reference,
            case when m.has_message then p.message_sequence end, m.becomes, null, null, null, null, null)::tekil.change_row as change)
    select array_agg(c.change) into changes from changed c;
    return query -- a new statement, which sees the rows that a message describes; a final one's body is derived
    select c.subject, c.id, c.owner_id, c.was, c.becomes, c.version, c.cause, c.reference, c.sequence, c.message,
           case when c.sequence is not null and c.becomes in ('Authorized', 'Unknown') then (select t.body from tekil.staged_text(c.id, true) t) end,
           c.merchant_id, c.owner_key, c.own_key, c.facts
      from unnest(changes) c where c.becomes <> c.was;
end
$$;
revoke all on function tekil.move_stages from public;
grant execute on function tekil.move_stages to tekil_engine;
