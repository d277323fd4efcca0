-- The correction of a payment, refund or withdrawal that counts, or null.
create or replace function tekil.current_correction(id uuid) returns tekil.correction
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select c from tekil.correction c where c.object_id = id order by c.sequence desc limit 1);
end
$$;
revoke all on function tekil.current_correction from public;
