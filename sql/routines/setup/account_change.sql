-- needs: setup/setup_problem ledger/account_balance ledger/has_open_stages
-- Checks a change of an account. Admins read the audit log but not customers' names, so those are masked in both states.
create or replace function tekil.account_change(change text, fields jsonb, known tekil.account, out problem jsonb,
    out before jsonb, out after jsonb)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    is_customer boolean := coalesce(known.kind, fields ->> 'accountKind') = 'customer';
begin
    problem := case
        when change <> 'open' and (known.kind = 'system' or known.status <> 'open') then tekil.setup_problem('name', 'no_account')
        when change = 'close' and exists (select from tekil.merchant m where not m.disabled
                                             and (m.merchant_id = known.collection_of or m.default_account_id = known.account_id))
            then tekil.setup_problem(null, 'in_use')
        when change = 'close' and exists (select from tekil.account_balance b where b.account_id = known.account_id
                                             and (b.available_minor <> 0 or b.reserved_minor <> 0
                                                  or b.account_id in (select d.account_id from tekil.debt d)))
            then tekil.setup_problem(null, 'not_empty')
        when change = 'close' and tekil.has_open_stages(known.account_id) then tekil.setup_problem(null, 'open_stages') end;
    before := case when change <> 'open' then jsonb_build_object('status', known.status,
        'owner', case when is_customer then '•••' || right(known.owner_name, 2) else known.owner_name end) end;
    after := case change when 'close' then '{"status":"closed"}' else fields end;
    if is_customer and after ->> 'owner' is not null then
        after := after || jsonb_build_object('owner', '•••' || right(after ->> 'owner', 2));
    end if;
end
$$;
revoke all on function tekil.account_change(text, jsonb, tekil.account) from public;
