-- needs: evidence/provider_evidence compact/provider_attempt
-- Whether a checkout is open, and nobody can have the address of its page. Such a page cannot be paid, so the checkout
-- may fail without an outcome from its provider; a payment that is reported nevertheless opens a case.
-- Not so if the provider has reported money, or if a restore may have lost the page.
-- Volatile, so that a caller that has waited for the record's lock sees what its holder wrote.
create or replace function tekil.lacks_page(id uuid) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.payment_step s
                    where s.operation_id = id and s.kind = 'checkout' and s.completed_at is null)
       and not exists (select from tekil.provider_attempt a where a.operation_id = id and a.why = 'restored')
       and tekil.provider_evidence(id) is null;
end
$$;
revoke all on function tekil.lacks_page from public;
grant execute on function tekil.lacks_page to tekil_engine;
