-- needs: payments/book_outcomes refunds/finish_refund evidence/provider_evidence audit/write_audit
-- Ends the re-evaluation of a payment or refund. With a proof (declined | refused), the stored responses of all its `attempts`
-- show that nothing moved, so it fails, unless other evidence says that the provider has it. Returns whether it failed.
-- It stays in the queue if it is not Unknown yet, or was sent again since the responses were read.
-- Locks: record, payment, refund, then as the step that finishes it.
create or replace function tekil.end_reevaluation(id uuid, attempts int, proof text, code text, http_status int, instance uuid)
    returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    paid constant uuid := (select r.operation_id from tekil.refund r where r.refund_id = id);
    kind constant text := case when paid is null then 'payment' else 'refund' end;
    held record;
begin
    select r.status, r.lease_epoch into held from tekil.idempotency_record r where r.operation_id = id for no key update;
    if kind = 'refund' then
        perform from tekil.payment p where p.operation_id = paid for no key update;
        select r.status, r.lease_epoch into held from tekil.refund r where r.refund_id = id for no key update;
    end if;
    if held.status = 'Processing' or attempts <> (select count(*) from tekil.provider_attempt a where a.operation_id = id)
                                                 + (select count(*) from tekil.refund_attempt a where a.refund_id = id) then
        return false;
    end if;
    delete from tekil.reevaluation e where e.operation_id = id;
    if proof is null or held.status is distinct from 'Unknown' or tekil.provider_evidence(id) is not null then
        return false;
    end if;
    if kind = 'refund' then
        perform tekil.finish_refund(id, held.lease_epoch, null, proof, null, code, http_status, null, instance, false);
    else
        perform tekil.book_outcomes(array[id], array[held.lease_epoch], '{null}', array[proof], '{null}', array[code],
                    array[http_status], '{null}', instance, '{false}', '{null}', '{false}');
    end if;
    perform tekil.write_audit('engine', null, 'engine ' || instance, kind || '.reevaluate', kind || ' ' || id, null,
        jsonb_build_object('proof', proof, 'code', code, 'httpStatus', http_status, 'attempts', attempts));
    return true;
end
$$;
revoke all on function tekil.end_reevaluation(uuid, int, text, text, int, uuid) from public;
grant execute on function tekil.end_reevaluation(uuid, int, text, text, int, uuid) to tekil_engine;
