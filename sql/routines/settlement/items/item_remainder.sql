-- What rounding took from a line's amount, in minor units. Null unless the line is one item of a basket.
create or replace function tekil.item_remainder(other_refs jsonb) returns numeric
    language sql immutable
return (other_refs ->> 'itemRemainder')::numeric * 1e-8;
revoke all on function tekil.item_remainder from public;
grant execute on function tekil.item_remainder to tekil_engine;
