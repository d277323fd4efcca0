-- Compares the fees in a file with the agreed ones.

-- Compares what a provider kept of a file's charges with what was agreed, and opens one case a currency where they differ: by more
-- than a minor unit a line and half a percent of the commission, so that its rounding is none. A charge may be several lines; the fixed
-- part is kept with the first instalment. What another file has told with the same commission is not told again. A held file is looked at
-- once it is released.
create or replace function tekil.check_fees(file_id bigint) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    nobody constant uuid := '00000000-0000-0000-0000-000000000000';
    file tekil.settlement_file;
    agreed tekil.provider;
    doubtful bigint[] := tekil.unsummed_lines(check_fees.file_id);
begin
    select * into file from tekil.settlement_file f where f.file_id = check_fees.file_id;
    select * into agreed from tekil.provider v where v.provider_id = file.provider_id;
    if agreed.settlement_fee_percent is null or file.consequences = 'held' then
        return;
    end if;
    if doubtful is not null then
        doubtful := array(
            select unnest(doubtful)
            union
            select o.line_id from tekil.file_lines(file.file_id, doubtful) l
             cross join lateral (select * from tekil.settlement_line x where x.payment_id = l.payment_id offset 0) o
             where o.file_id = file.file_id);
    end if;
    perform tekil.open_subject_cases(array_agg('fee_variance'::text), array_agg(null::uuid), array_agg(t.subject), array_agg(t.line_id),
                array_agg('fees'::text), array_agg(t.facts), nobody)
       from (select md5('fees ' || file.file_id || ' ' || w.currency)::uuid as subject, min(w.line_id) as line_id,
                    jsonb_build_object('fileId', file.file_id, 'file', file.name, 'charges', count(*), 'currency', w.currency,
                        'expectedMinor', sum(w.expected), 'amountMinor', sum(w.kept), 'atRiskMinor', abs(sum(w.kept) - sum(w.expected))) as facts
               from (select l.fee_currency as currency, min(l.line_id) as line_id, count(*) as lines, sum(l.fee_minor)::bigint as kept,
                            tekil.agreed_fee(agreed, sum(coalesce(l.settled_minor, l.amount_minor)), min(coalesce(l.instalment, 0)),
                                             min(c.exponent)) as expected
                       from tekil.file_lines(file.file_id, doubtful) l
                       join tekil.currency c on c.code = l.fee_currency
                      where l.kind = 'sale' and l.is_booked and l.fee_minor is not null
                        and l.fee_currency = coalesce(l.settled_currency, l.currency)
                        -- Each number of instalments has a rate of its own.
                        and (select s.instalments > 1 from tekil.staged_payment s where s.payment_id = l.payment_id) is not true
                        and (l.payment_id is not null
                             or not tekil.is_certification(l.provider_id, l.operation_ref, l.merchant_ref, l.provider_ref, l.original_ref,
                                          l.other_refs ->> 'rrn'))
                        and not exists (
                            select from tekil.settlement_line e join tekil.settlement_file h on h.file_id = e.file_id
                             where e.payment_id = l.payment_id and e.kind = 'sale' and e.file_id < l.file_id and e.fee_minor = l.fee_minor
                               and e.instalment is not distinct from l.instalment and h.consequences <> 'held')
                      group by l.fee_currency, l.payment_id, l.provider_ref, case when coalesce(l.payment_id::text, l.provider_ref) is null then l.line_id end) w
              where abs(w.kept - w.expected) > greatest(w.lines, w.expected / 200)
              group by w.currency) t
     having count(*) > 0;
end
$$;
grant execute on function tekil.check_fees(bigint) to tekil_engine;

-- The commission that was agreed with a provider for a charge, in minor units. The fixed part is kept with the first instalment.
create or replace function tekil.agreed_fee(agreed tekil.provider, gross_minor numeric, instalment int, exponent int) returns bigint
    language sql immutable
    return round(gross_minor * (agreed).settlement_fee_percent / 100
                 + case when instalment <= 1 then (agreed).settlement_fee_fixed * 10::numeric ^ exponent else 0 end)::bigint;
grant execute on function tekil.agreed_fee to tekil_engine;
