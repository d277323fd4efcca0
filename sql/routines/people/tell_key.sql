-- needs: messages/message_owner
-- Adds an operator's action to the history of a payment's or withdrawal's key.
create or replace function tekil.tell_key(operation_id uuid, facts jsonb) returns void
    language plpgsql -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
begin
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts)
    select p.merchant_id, p.idempotency_key, p.operation_id, 'operator_act',
           jsonb_build_object('by', session_user::text) || tell_key.facts
      from tekil.message_owner p where p.operation_id = tell_key.operation_id;
end
$$;
revoke all on function tekil.tell_key(uuid, jsonb) from public;
