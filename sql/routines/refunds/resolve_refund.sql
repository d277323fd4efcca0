-- needs: operations/end_unknown audit/record_override
-- The owner's emergency way to resolve an Unknown refund without approval. See tekil.end_unknown.
create or replace function tekil.resolve_refund(refund_id uuid, resolution text, cause text, posted_by text,
    moment timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    outcome constant text := tekil.end_unknown('refund', refund_id, resolution, cause, posted_by, moment);
begin
    if outcome = 'done' then
        perform tekil.record_override('refund.override', 'refund ' || refund_id,
            jsonb_build_object('resolution', resolution, 'cause', cause, 'statedName', posted_by));
    end if;
    return outcome;
end
$$;
revoke all on function tekil.resolve_refund(uuid, text, text, text, timestamptz) from public;
grant execute on function tekil.resolve_refund(uuid, text, text, text, timestamptz) to tekil_engine;
