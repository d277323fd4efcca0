-- needs: console/people/reads_customers ledger/charge_posting
-- What a capture of this payment would write: the rows of tekil.charge_effect, with the accounts' names.
create function console.charge_entries(operation_id uuid)
    returns table (line smallint, account_id bigint, owner_name text, amount_minor bigint, currency text, exponent smallint)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select e.line, e.account_id,
           case when a.kind = 'customer' and not (select console.reads_customers()) then '•••' || right(a.owner_name, 2)
                else a.owner_name end, e.amount_minor, p.currency, c.exponent
      from tekil.payment p cross join
           tekil.charge_posting(p.source, p.account_id, p.collection_account_id, p.amount_minor, coalesce(p.captured_minor, p.amount_minor), p.currency) e
      join tekil.account a on a.account_id = e.account_id
      join tekil.currency c on c.code = p.currency
     where p.operation_id = charge_entries.operation_id and e.part = 'entry' order by e.line
$$;
revoke all on function console.charge_entries(uuid) from public;
grant execute on function console.charge_entries(uuid) to tekil_support, tekil_auditor, tekil_admin;
