-- needs: settlement/items/item_lines reports/judge_report
-- The rule for a settlement line that lists an operation as executed. A basket item's line stands for its whole charge.
create or replace function tekil.judge_line(id uuid, l tekil.settlement_line, reference text) returns tekil.report_row
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return tekil.judge_report(id, 'unknown', 'amount_mismatch', reference, null, (
        select jsonb_build_object('chargedMinor', coalesce((
                   select round(sum(i.exact_minor))::bigint from tekil.item_lines(l.payment_id, l.file_id) i
                    where l.kind = 'sale' and l.other_refs ? 'itemRemainder' and i.is_sale and i.provider_ref = l.provider_ref), abs(l.amount_minor)))
          from tekil.operation o where o.operation_id = id and o.currency = l.currency limit 1));
end
$$;
revoke all on function tekil.judge_line from public;
grant execute on function tekil.judge_line to tekil_engine;
