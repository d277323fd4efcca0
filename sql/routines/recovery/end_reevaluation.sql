-- needs: operations/finish_operations evidence/provider_evidence audit/write_audit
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
revoke all on function tekil.end_reevaluation(uuid, int, text, text, int, uuid) from public;
grant execute on function tekil.end_reevaluation(uuid, int, text, text, int, uuid) to tekil_engine;
