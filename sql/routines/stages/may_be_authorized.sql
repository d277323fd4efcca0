-- needs: evidence/outcome_subject
-- Whether Authorized is an outcome of this payment's open operation.
create or replace function tekil.may_be_authorized(id uuid) returns boolean
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select exists (select from tekil.outcome_subject s
                    where s.id = may_be_authorized.id and 'resolve_authorized' in (s.if_executed, s.if_not_executed))
$$;
revoke all on function tekil.may_be_authorized from public;
grant execute on function tekil.may_be_authorized to tekil_engine;
