-- needs: disputes/charged_back
-- Counts what chargebacks have taken of these payments, so that no refund pays it back once more. The caller has locked the payments.
create or replace function tekil.follow_chargebacks(payment_ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.payment p set charged_back_minor = t.minor, version = p.version + 1, updated_at = clock_timestamp()
      from (select x.operation_id, tekil.charged_back(x) as minor
              from tekil.payment x where x.operation_id = any (payment_ids) offset 0) t
     where p.operation_id = t.operation_id and p.charged_back_minor <> t.minor;
end
$$;
revoke all on function tekil.follow_chargebacks(uuid[]) from public;
grant execute on function tekil.follow_chargebacks(uuid[]) to tekil_engine;
