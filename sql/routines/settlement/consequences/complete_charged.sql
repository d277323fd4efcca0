-- needs: operations/finish_operations cases/open_cases recovery/end_unknown_payment operations/end_operations
-- Completes payments of which a settlement line is the provider's word that it charged them: by the very routine that books
-- its answers, whoever holds their leases. What the books refuse fails alone, and is a case. Returns what was completed;
-- what is missing had ended or was refused.
create or replace function tekil.complete_charged(payment_ids uuid[], references_ text[], instance uuid) returns uuid[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    times constant int := cardinality(payment_ids);
    has_staged constant boolean := exists (select from tekil.payment p where p.operation_id = any (payment_ids) and p.stage is not null);
    done uuid[] := '{}';
begin
    if times = 0 then
        return done;
    end if;
    begin
        if not has_staged then
            return array(
                select b.operation_id
                  from tekil.finish_operations(payment_ids, array(select r.lease_epoch from unnest(payment_ids) with ordinality i (id, place)
                                                                join tekil.idempotency_record r on r.operation_id = i.id order by i.place),
                           array_fill(null::int, array[times]), array_fill('captured'::text, array[times]), references_,
                           array_fill('settlement'::text, array[times]), array_fill(null::int, array[times]),
                           array_fill(null::text, array[times]), instance, array_fill(false, array[times])) b
                 where b.result = 'done');
        elsif times = 1 and (select p.stage from tekil.payment p where p.operation_id = payment_ids[1]) in ('AwaitingCustomer', 'Authorized') then
            perform tekil.finish_operations(payment_ids, '{0}', '{null}', '{captured}', references_, '{settlement}', '{null}', '{null}',
                instance, '{false}');
            return array(select p.operation_id from tekil.payment p where p.operation_id = payment_ids[1] and p.status = 'Completed');
        elsif times = 1 then -- it may have no open operation, so it ends like one that operators resolve
            perform tekil.move_stages(array[tekil.move_of(l.operation_id, 'settlement', reference => references_[1])], clock_timestamp())
               from (select p.operation_id from tekil.payment p where p.operation_id = payment_ids[1] and p.stage = 'Unknown' for no key update) l;
            return case tekil.end_unknown_payment(payment_ids[1], 'charged', null, 'settlement', 'engine ' || instance, clock_timestamp())
                       when 'done' then payment_ids else done end;
        end if;
    exception when data_exception or integrity_constraint_violation or raise_exception then
        if times = 1 then
            perform tekil.open_cases(array['cannot_post'], payment_ids, array[coalesce(references_[1], '')],
                        array[jsonb_build_object('code', 'settlement', 'detail', left(sqlerrm, 500))], instance);
            return done;
        end if;
    end;
    for at in 1 .. times loop
        done := done || tekil.complete_charged(payment_ids[at:at], references_[at:at], instance);
    end loop;
    return done;
end
$$;
revoke all on function tekil.complete_charged(uuid[], text[], uuid) from public;
grant execute on function tekil.complete_charged(uuid[], text[], uuid) to tekil_engine;
