-- needs: console/version cost/extra_charges
-- What the provider charged beside a payment, oldest first. See tekil.extra_charges.
create function console.extra_charges(operation uuid)
    returns table (case_id bigint, reference text, amount_minor bigint, currency text, exponent int, reported_us bigint, status text)
    language plpgsql stable security definer rows 1
    set search_path = pg_catalog
as $$
begin
    return query
    select x.case_id, x.reference, x.amount_minor, x.currency, c.exponent::int, (extract(epoch from x.reported_at) * 1000000)::bigint, x.status
      from tekil.payment p cross join tekil.extra_charges(p) x join tekil.currency c on c.code = x.currency
     where p.operation_id = operation order by x.reported_at, x.reference;
end
$$;
revoke all on function console.extra_charges(uuid) from public;
grant execute on function console.extra_charges(uuid) to tekil_support, tekil_auditor, tekil_admin;
