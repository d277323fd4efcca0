-- needs: evidence/provider_evidence evidence/indirect_evidence evidence/refund_retries
-- Everything that bears on the outcome of a payment, refund or withdrawal, as a JSON array. `supports` says whether an item suggests
-- that the provider took, held or paid the money (happened) or not (not_happened), and is null for context.
create or replace function tekil.outcome_evidence(id uuid) returns jsonb
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    subject tekil.outcome_subject;
begin
    select * into subject from tekil.outcome_subject s where s.id = outcome_evidence.id;
    if not found then
        return '[]';
    end if;
    return (
        select coalesce(jsonb_agg('{"supports":null}' || jsonb_strip_nulls(a.item - 'key') || jsonb_build_object('object', subject.object)
                                  order by a.part, a.place), '[]')
          from (select 1, e.place, e.item || case
                       when e.item ? 'code' then jsonb_build_object('source', 'provider_report',
                           'supports', case when subject.operation <> 'cancellation' and subject.status <> 'Completed' then 'happened' end)
                       else jsonb_build_object('supports', 'happened', 'page', 'reconciliation', 'recordId', 'file/' || f.file_id,
                           'source', case when f.consequences = 'held' then 'held_file'
                                          when subject.status = 'Unknown' and (e.item -> 'unapplied')::boolean then 'unapplied_file'
                                          else 'settlement_line' end) end
                  from jsonb_array_elements(tekil.provider_evidence(subject.open_id)) with ordinality e (item, place)
                  left join tekil.settlement_file f on f.file_id = (e.item ->> 'fileId')::bigint
                union all
                select 2, e.place, e.item from tekil.indirect_evidence(subject) with ordinality e (item, place)
                union all
                select 3, e.place, e.item from tekil.refund_retries(subject) with ordinality e (item, place)
                union all
                (select 3, row_number() over (order by o.created_at desc),
                        jsonb_build_object('source', 'other_payment', 'status', coalesce(o.stage, o.status), 'currency', o.currency,
                            'amountMinor', coalesce(o.captured_minor, o.amount_minor), 'page', 'record', 'recordId', o.operation_id,
                            'createdUs', (extract(epoch from o.created_at) * 1000000)::bigint)
                   from tekil.payment o
                  where subject.object = 'payment' and o.invoice_id = subject.name and o.merchant_id = subject.merchant_id
                    and o.operation_id <> subject.id
                  order by o.status = 'Failed', o.created_at desc limit 5)) a (part, place, item));
end
$$;
revoke all on function tekil.outcome_evidence from public;
