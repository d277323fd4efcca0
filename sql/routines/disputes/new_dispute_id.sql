-- The id of a dispute that has no record yet. It follows from the dispute, so that one which a restore has lost comes
-- back under the id that its merchant knows, whichever source reports it first.
-- A payment has room for only one dispute of more than half its amount, so that needs no reference, which files often
-- lack. A smaller one is known by its reference, or else by its amount.
create or replace function tekil.new_dispute_id(paid tekil.payment, dispute tekil.dispute) returns uuid
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    identity constant text := case
        when dispute.currency <> paid.currency or 2 * dispute.amount_minor > coalesce(paid.captured_minor, paid.amount_minor)
            then 'whole'
        else coalesce('reference ' || dispute.reference, 'amount ' || dispute.amount_minor) end;
    place int := 0;
    id uuid;
begin
    loop
        place := place + 1;
        id := md5(concat_ws(' ', 'dispute', paid.operation_id, place, identity))::uuid;
        exit when not exists (select from tekil.dispute d where d.dispute_id = id);
    end loop;
    return id;
end
$$;
revoke all on function tekil.new_dispute_id from public;
