-- The record that a report with this reference continues, if any.
create or replace function tekil.dispute_of(payment uuid, reference text) returns tekil.dispute
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select d from tekil.dispute d where d.operation_id = payment and d.status <> 'voided'
               and ((d.reference = dispute_of.reference) is not false or d.source = 'operator')
             order by d.reference is distinct from dispute_of.reference, d.status <> 'open', d.opened_at desc limit 1);
end
$$;
revoke all on function tekil.dispute_of from public;
