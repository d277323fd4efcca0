-- needs: console/version evidence/outcome_subject
-- The total of a bulk request's items that are still Unknown. It has a meaning only if they share one currency.
create function console.unresolved_minor(request uuid) returns bigint
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
begin
    return (select least(coalesce(sum(i.amount_minor), 0), 9e18)::bigint from tekil.action_item i
             where i.request_id = request and (select s.status from tekil.outcome_subject s where s.id = i.operation_id) = 'Unknown');
end
$$;
revoke all on function console.unresolved_minor(uuid) from public;
grant execute on function console.unresolved_minor(uuid) to tekil_support, tekil_auditor, tekil_admin;
