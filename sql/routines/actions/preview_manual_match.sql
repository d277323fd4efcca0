-- needs: actions/look_at_arrival actions/look_at_match
-- The effect of a manual match: of payouts to a deposit if the object is about payouts, otherwise of a charge to a payment.
create or replace function tekil.preview_manual_match(object_id text, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look := tekil.look_at_arrival(object_id, evidence);
begin
    return case when look.object_id is null then tekil.look_at_match(object_id, evidence) else look end;
end
$$;
revoke all on function tekil.preview_manual_match(text, jsonb) from public;
