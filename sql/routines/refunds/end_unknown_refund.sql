-- needs: refunds/change_refund refunds/refund_may_be_under_way
-- Ends an Unknown refund by what people have proved: refunded | not_refunded. Outcomes: done | not_unknown | send_under_way
-- (an attempt is open, or one may still arrive). Whoever ends it raises the lease epoch.
create or replace function tekil.end_unknown_refund(refund_id uuid, resolution text, cause text, posted_by text,
    moment timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.refund;
begin
    if resolution not in ('refunded', 'not_refunded') then
        raise exception 'a refund is resolved as refunded or not_refunded' using errcode = '22023';
    end if;
    perform from tekil.idempotency_record r where r.operation_id = end_unknown_refund.refund_id for no key update;
    perform from tekil.payment p
     where p.operation_id = (select r.operation_id from tekil.refund r where r.refund_id = end_unknown_refund.refund_id)
       for no key update;
    select * into held from tekil.refund r where r.refund_id = end_unknown_refund.refund_id for no key update;
    if held.status is distinct from 'Unknown' then
        return 'not_unknown';
    end if;
    if tekil.refund_may_be_under_way(held.refund_id, resolution = 'not_refunded') then
        return 'send_under_way';
    end if;
    perform tekil.change_refund(held, case resolution when 'refunded' then 'Completed' else 'Failed' end, resolution, null,
                cause, jsonb_build_object('step', 'resolved', 'by', posted_by, 'cause', cause), posted_by, null, moment);
    return 'done';
end
$$;
revoke all on function tekil.end_unknown_refund(uuid, text, text, text, timestamptz) from public;
grant execute on function tekil.end_unknown_refund(uuid, text, text, text, timestamptz) to tekil_engine;
