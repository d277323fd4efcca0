-- needs: console/version evidence/outcome_evidence
-- The action kinds that can resolve this Unknown payment, refund or withdrawal; empty for any other id. A hold can be marked as charged
-- only if there is evidence of a charge, or if the provider's answer leads to no other outcome.
create function console.fitting_outcomes(operation_id uuid) returns text[]
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    subject tekil.outcome_subject;
    kinds text[];
begin
    select * into subject from tekil.outcome_subject s where s.id = operation_id and s.status = 'Unknown';
    kinds := array_remove(array[subject.if_executed, subject.if_not_executed], null);
    if subject.object = 'payment' and 'resolve_charged' <> all (kinds)
       and (cardinality(kinds) < 2 or subject.has_other_amount
            or tekil.outcome_evidence(operation_id) @? '$[*] ? (@.supports == "happened" && (!exists (@.code) || @.code != "pending"))') then
        kinds := kinds || 'resolve_charged'::text;
    end if;
    return kinds;
end
$$;
revoke all on function console.fitting_outcomes(uuid) from public;
grant execute on function console.fitting_outcomes(uuid) to tekil_support, tekil_auditor, tekil_admin;
