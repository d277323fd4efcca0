-- needs: refunds/finish_refund operations/decided_row operations/may_be_under_way
-- Ends an Unknown refund by what people have proved: refunded | not_refunded. Outcomes: done | not_unknown | send_under_way
-- (an attempt is open, or one may still arrive). Whoever ends it raises the lease epoch.
create or replace function tekil.end_unknown_refund(refund_id uuid, resolution text, cause text, posted_by text,
    moment timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    decided tekil.finish_row := tekil.decided_row(refund_id, case resolution when 'refunded' then 'Completed' else 'Failed' end);
begin
    if resolution not in ('refunded', 'not_refunded') then
        raise exception 'a refund is resolved as refunded or not_refunded' using errcode = '22023';
    end if;
    if (decided.kind, decided.was) is distinct from ('refund', 'Unknown') then
        return 'not_unknown';
    end if;
    if tekil.may_be_under_way(refund_id, resolution = 'not_refunded') then
        return 'send_under_way';
    end if;
    decided.outcome := resolution;
    decided.code := cause;
    perform tekil.finish_refund(decided, posted_by, null, moment);
    return 'done';
end
$$;
revoke all on function tekil.end_unknown_refund(uuid, text, text, text, timestamptz) from public;
grant execute on function tekil.end_unknown_refund(uuid, text, text, text, timestamptz) to tekil_engine;
