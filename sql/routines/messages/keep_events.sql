-- needs: messages/event_subscriber messages/next_event_position messages/message_owner versions/without_member
-- Keeps subscribers' events as they leave the outbox. As a trigger, it also serves the relays of earlier releases.
-- An operator can discard only a parked message, which is not kept.
create or replace function tekil.keep_events() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog, pg_temp
    set enable_seqscan = off
    set jit = off
as $$
begin
    if not exists (select from tekil.event_subscriber) then
        return null;
    end if;
    with owned as (
        select m.*, (select o.merchant_id from tekil.message_owner o where o.operation_id = m.operation_id limit 1) as merchant_id
          from removed m where m.state = 'pending' and m.kind not in ('PaymentRequested', 'RefundRequested')),
    free as materialized (
        select s.merchant_id, tekil.next_event_position(s.merchant_id) as position
          from (select distinct o.merchant_id from owned o order by 1 offset 0) s
         where (select true from tekil.event_subscriber x where x.merchant_id = s.merchant_id limit 1))
    insert into tekil.merchant_event (merchant_id, position, operation_id, created_at, sequence, kind, body)
    select o.merchant_id, f.position - 1 + row_number() over (partition by o.merchant_id order by o.created_at, o.sequence),
           o.operation_id, o.created_at, o.sequence, o.kind,
           case when strpos(o.body, 'encryptedPaymentMethod') > 0 then tekil.without_member(o.body, 'encryptedPaymentMethod') else o.body end
      from owned o join free f on f.merchant_id = o.merchant_id;
    return null;
end
$$;
revoke all on function tekil.keep_events from public;
create or replace trigger keep_events after delete on tekil.outbox_message
    referencing old table as removed for each statement execute function tekil.keep_events();
