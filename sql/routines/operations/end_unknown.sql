-- needs: operations/end_operations operations/decided_row operations/lock_payments operations/may_be_under_way
-- Ends an Unknown refund (refunded | not_refunded) or withdrawal (paid | not_paid) on evidence that the engine has not seen itself.
-- Outcomes: done | not_unknown | send_under_way (an attempt is open, or one may still arrive).
create or replace function tekil.end_unknown(kind text, id uuid, resolution text, cause text, posted_by text, moment timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    executed constant text := tekil.outcome_name(kind, 'captured');
    decided tekil.finish_row := tekil.decided_row(id, case resolution when executed then 'Completed' else 'Failed' end);
begin
    if (resolution in (executed, 'not_' || executed)) is not true then
        raise exception 'a % is resolved as % or not_%', kind, executed, executed using errcode = '22023';
    elsif (decided.kind, decided.was) is distinct from (kind, 'Unknown') then
        return 'not_unknown';
    elsif tekil.may_be_under_way(id, resolution <> executed) then
        return 'send_under_way';
    end if;
    decided.outcome := resolution;
    decided.code := cause;
    perform tekil.lock_payments(array[id]);
    perform tekil.end_operations(array[decided], posted_by, null, moment);
    return 'done';
end
$$;
revoke all on function tekil.end_unknown from public;
grant execute on function tekil.end_unknown to tekil_engine;
