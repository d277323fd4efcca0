-- needs: settlement/items/item_remainder
-- A payment's item lines with their exact amounts. An item that several files list is returned once: its matched line, or else its first.
-- Of held files, only `with_file` counts.
create or replace function tekil.item_lines(payment uuid, with_file bigint)
    returns table (line_id bigint, is_sale boolean, refund_id uuid, provider_ref text, item text, event_at timestamptz, currency text,
                   amount_minor bigint, exact_minor numeric, part int)
    language plpgsql stable rows 3
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
begin
    return query
    select distinct on (l.kind, l.provider_ref, i.item, i.moment, l.amount_minor, l.occurrence)
           l.line_id, l.kind = 'sale', l.refund_id, l.provider_ref, i.item, l.event_at, l.currency::text, l.amount_minor,
           l.amount_minor + coalesce(tekil.item_remainder(l.other_refs), 0), m.part::int
      from tekil.settlement_line l
      left join lateral (select x.part from tekil.settlement_match x where x.line_id = l.line_id offset 0) m on true
     cross join lateral (select l.other_refs ->> 'modification' as item, case when l.kind <> 'sale' then l.event_at end as moment) i
     where l.payment_id = payment and l.kind in ('sale', 'refund', 'void') and l.is_booked and i.item is not null
       and (l.file_id = with_file or (select f.consequences from tekil.settlement_file f where f.file_id = l.file_id) <> 'held')
     order by l.kind, l.provider_ref, i.item, i.moment, l.amount_minor, l.occurrence, m.part, l.line_id;
end
$$;
revoke all on function tekil.item_lines from public;
grant execute on function tekil.item_lines to tekil_engine;
