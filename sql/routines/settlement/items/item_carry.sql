-- needs: settlement/items/item_lines
-- The minor unit, if any, that an item claims beside its rounded amount, so that a payment's items claim their exact sum.
create or replace function tekil.item_carry(line tekil.settlement_line) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select floor(e.earlier + tekil.item_remainder(line.other_refs) + 0.5) - floor(e.earlier + 0.5)
              from (select coalesce(sum(i.exact_minor - i.amount_minor), 0) as earlier from tekil.item_lines(line.payment_id, line.file_id) i
                     where i.line_id < line.line_id and i.is_sale = (line.kind = 'sale')) e);
end
$$;
revoke all on function tekil.item_carry from public;
grant execute on function tekil.item_carry to tekil_engine;
