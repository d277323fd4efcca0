-- Whether an item's line may be part of a larger refund whose other items are still to come. They get three days.
create or replace function tekil.may_be_refund_part(line tekil.settlement_line) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    if (line.other_refs ? 'itemRemainder') is not true then
        return false;
    end if;
    return (select f.imported_at > clock_timestamp() - interval '3 days' from tekil.settlement_file f where f.file_id = line.file_id)
       and not exists (select from tekil.settlement_match m where m.leg_id = line.payment_id and m.part = 0) -- a basket of one item
       and exists (select from tekil.refund r
                    where r.operation_id = line.payment_id and r.refund_id = coalesce(line.refund_id, r.refund_id) and r.status <> 'Failed'
                      and r.currency = line.currency and r.amount_minor > -line.amount_minor
                      and not exists (select from tekil.settlement_match m where m.leg_id = r.refund_id));
end
$$;
revoke all on function tekil.may_be_refund_part from public;
grant execute on function tekil.may_be_refund_part to tekil_engine;
