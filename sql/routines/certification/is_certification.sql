-- Whether one of these ids names a test operation of `provider certify`. Ask only about a movement that matches no real operation.
create or replace function tekil.is_certification(provider bigint, variadic ids text[]) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (select from tekil.certification_reference r where r.provider_id = provider and r.reference = any (ids))
$$;
revoke all on function tekil.is_certification from public;
grant execute on function tekil.is_certification to tekil_engine;
