-- needs: settlement/payouts/payout_parts settlement/consequences/agreed_fee
-- Adds up the payout sums and checks the fees of a staged file's next `most` lines, so that the import's last transaction need not read
-- them. It leaves the lines that matching may still change, and those with another fee than was agreed. Returns whether there were lines.
create or replace function tekil.sum_slice(file_id bigint, most int) returns boolean
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    file constant tekil.settlement_file := (select f from tekil.settlement_file f where f.file_id = sum_slice.file_id);
    agreed constant tekil.provider := (select v from tekil.provider v where v.provider_id = file.provider_id);
    start bigint := (select max(s.last_line) + 1 from tekil.settlement_slice s where s.file_id = file.file_id);
    last bigint;
    loose bigint[];
    summed bigint[];
begin
    if file.kind = 'statement' or file.kind <> 'settlement' and agreed.settlement_fee_percent is null then
        return false;
    end if;
    -- The sums keep the planner from walking the primary key through all earlier files, and from sorting the whole file for each slice.
    if start is null then
        start := (select min(l.line_id + 0) from tekil.settlement_line l where l.file_id = file.file_id);
    end if;
    select max(l.line_id), array_agg(l.line_id) filter (where w.is_loose), array_agg(l.line_id) filter (where w.is_loose is not true)
      into last, loose, summed
      from (select * from tekil.settlement_line x where x.line_id >= start and x.file_id + 0 = file.file_id order by x.line_id limit most) l
      left join tekil.currency c on c.code = l.fee_currency
     cross join lateral (select tekil.agreed_fee(agreed, coalesce(l.settled_minor, l.amount_minor), coalesce(l.instalment, 0), c.exponent)
                         offset 0) e (expected)
     cross join lateral (
         select l.kind in ('sale', 'capture_reversal', 'refund', 'refund_reversal', 'chargeback', 'chargeback_reversal', 'void')
                    and (select m.part from tekil.settlement_match m where m.line_id = l.line_id) is distinct from 0
                or l.kind = 'sale' and abs(l.fee_minor - e.expected) > greatest(1, e.expected / 200) as is_loose offset 0) w;
    if last is null then
        return false;
    end if;
    insert into tekil.settlement_slice (file_id, last_line, payout_parts, loose_lines)
    select file.file_id, last, coalesce(jsonb_agg(p), '[]'), coalesce(loose, '{}')
      from tekil.payout_parts(file.file_id, case when file.kind = 'settlement' then coalesce(summed, '{}') else '{}' end) p;
    return true;
end
$$;
revoke all on function tekil.sum_slice from public;
grant execute on function tekil.sum_slice to tekil_engine;
