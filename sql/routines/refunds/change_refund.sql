-- needs: refunds/write_refund_end refunds/tell_refund
-- Brings a refund to what a proof makes of it, and gives its lease back: an end moves the money and is told; Unknown is
-- due again after a pause that grows with each try, and a Processing one soon. The caller holds record, payment and refund.
create or replace function tekil.change_refund(held tekil.refund, becomes text, proof text, reference text, code text,
    facts jsonb, posted_by text, instance uuid, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    is_end boolean := becomes in ('Completed', 'Failed');
    known tekil.refund;
begin
    update tekil.refund r
       set status = becomes,
           decline_code = case when becomes = 'Failed' and proof = 'declined' then coalesce(code, 'declined') end,
           failure_code = case when becomes = 'Failed' then case proof when 'expired' then 'not_sent'
                              when 'refused' then 'provider_refused' when 'declined' then null else 'not_refunded' end end,
           unknown_reason = case when becomes = 'Unknown' and (proof in ('unknown', 'not_found') or r.status <> 'Unknown')
                                 then coalesce(code, 'no_answer') else r.unknown_reason end,
           provider_reference = coalesce(reference, r.provider_reference),
           version = r.version + case when becomes <> r.status then 1 else 0 end, updated_at = moment,
           completed_at = case when is_end then moment end, lease_holder = null, lease_epoch = r.lease_epoch + 1,
           recovery_tries = case when becomes = r.status then r.recovery_tries + 1 else 0 end,
           locked_until = case when not is_end then moment + case
               when proof = 'left' then interval '1 day'
               when r.status = 'Processing' then least(interval '1 second' * 2 ^ least(r.recovery_tries, 3), interval '5 seconds')
               else least(interval '1 second' * 2 ^ least(r.recovery_tries, 10), interval '10 minutes') end end
     where r.refund_id = held.refund_id
    returning * into known;
    if becomes = held.status then
        insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
        select p.merchant_id, p.idempotency_key, p.operation_id, 'refund', instance,
               jsonb_build_object('refundId', held.refund_id, 'status', becomes) || facts, moment
          from tekil.payment p where p.operation_id = held.operation_id and proof <> 'left';
        return;
    end if;
    insert into tekil.refund_state_change (refund_id, version, from_status, to_status, cause, instance_id, at)
    values (known.refund_id, known.version, held.status, becomes, coalesce(code, proof), instance, moment);
    if is_end then
        perform tekil.write_refund_end(known, posted_by, moment);
    else
        update tekil.idempotency_record r set status = becomes where r.operation_id = held.refund_id;
    end if;
    perform tekil.tell_refund(known, instance, facts, moment);
end
$$;
revoke all on function tekil.change_refund(tekil.refund, text, text, text, text, jsonb, text, uuid, timestamptz) from public;
grant execute on function tekil.change_refund(tekil.refund, text, text, text, text, jsonb, text, uuid, timestamptz) to tekil_engine;
