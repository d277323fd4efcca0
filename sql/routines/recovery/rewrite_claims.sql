-- needs: recovery/restore_claim operations/finish_operations
-- After lost commits: accepts the claims that an engine remembers, in their original order and with their original age.
-- A remembered failure is booked at once, because a later payment may need its invoice or its funds.
create or replace function tekil.rewrite_claims(ids uuid[], ages_ms bigint[], outcomes text[], references_ text[], codes text[],
    instance uuid) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    claim tekil.idempotency_record;
begin
    for i in 1 .. cardinality(ids) loop
        select * into claim from tekil.idempotency_record r where r.operation_id = ids[i] and r.completed_at is null for no key update;
        continue when not found;
        if not exists (select from tekil.operation o where o.operation_id = ids[i]) then
            update tekil.idempotency_record r set created_at = least(r.created_at, clock_timestamp() - ages_ms[i] * interval '1 ms')
             where r.operation_id = ids[i];
            -- A collection account that was lost too has been opened again under a new number.
            if claim.kind = 'refund' and claim.idempotency_key <> tekil.internal_key(claim.operation_id) then
                update tekil.idempotency_record r
                   set account_id = coalesce((select p.collection_account_id from tekil.payment p where p.operation_id = r.payment_id), r.account_id)
                 where r.operation_id = ids[i] returning r.account_id into claim.account_id;
            end if;
            continue when not tekil.restore_claim(claim, instance, outcomes[i]);
        end if;
        if outcomes[i] in ('declined', 'refused', 'lapsed', 'returned') then
            perform tekil.finish_operations(ids[i:i], array[claim.lease_epoch], '{null}', outcomes[i:i], references_[i:i], codes[i:i],
                '{null}', '{null}', instance, '{false}');
        end if;
    end loop;
end
$$;
revoke all on function tekil.rewrite_claims(uuid[], bigint[], text[], text[], text[], uuid) from public;
grant execute on function tekil.rewrite_claims(uuid[], bigint[], text[], text[], text[], uuid) to tekil_engine;
