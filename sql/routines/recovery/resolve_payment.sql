-- needs: recovery/end_unknown_payment audit/record_override
-- The owner's emergency way to resolve an Unknown payment without approval. See tekil.end_unknown_payment.
create or replace function tekil.resolve_payment(operation_id uuid, resolution text, amount_minor bigint, cause text,
    posted_by text, moment timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    outcome constant text := tekil.end_unknown_payment(operation_id, resolution, amount_minor, cause, posted_by, moment);
begin
    if outcome = 'done' then
        perform tekil.record_override('payment.override', 'payment ' || operation_id,
            jsonb_build_object('resolution', resolution, 'amountMinor', amount_minor, 'cause', cause, 'statedName', posted_by));
    end if;
    return outcome;
end
$$;
revoke all on function tekil.resolve_payment(uuid, text, bigint, text, text, timestamptz) from public;
grant execute on function tekil.resolve_payment(uuid, text, bigint, text, text, timestamptz) to tekil_engine;
