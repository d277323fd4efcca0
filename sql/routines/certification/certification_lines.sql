-- needs: certification/is_certification
-- Those of a provider's lines that report test operations of `provider certify`. They are posted like another system's.
create or replace function tekil.certification_lines(provider bigint, line_ids bigint[]) returns bigint[]
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select array(
        select l.line_id from unnest(line_ids) i (line_id)
         cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
         where exists (select from tekil.certification_reference r where r.provider_id = provider)
           and l.payment_id is null and l.withdrawal_id is null
           and tekil.is_certification(provider, l.operation_ref, l.merchant_ref, l.provider_ref, l.original_ref))
$$;
revoke all on function tekil.certification_lines from public;
