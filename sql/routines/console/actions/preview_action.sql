-- needs: console/version console/people/reads_customers actions/kind_problem people/caller people/standing people/answer actions/look_at_action actions/deciders_for ledger/account_balance actions/exceeds_limit
-- What an act would do, and the hash that a request for it is bound to; or the answer why it cannot be asked for.
create function console.preview_action(kind text, object_id text, amount_minor bigint, evidence jsonb) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    me tekil.operator := tekil.caller();
    look tekil.action_look;
    problem text := coalesce(tekil.standing(me), tekil.kind_problem(kind, me.role, false));
begin
    if problem is not null and (problem <> 'not_allowed' or tekil.kind_problem(kind, me.role, true) is not null) then
        return tekil.answer(problem);
    end if;
    look := tekil.look_at_action(kind, object_id, amount_minor, evidence);
    if look.code is not null then
        return tekil.answer(look.code, look.facts);
    end if;
    -- Admins preview funding and setup changes, but do not read customers' names.
    if not console.reads_customers() then
        look.effect := look.effect - 'details';
    end if;
    if not console.reads_customers() and jsonb_array_length(look.effect -> 'entries') > 0 then
        look.effect := jsonb_set(look.effect, '{entries}', (select jsonb_agg(e.one - 'accountName' order by e.number)
            from jsonb_array_elements(look.effect -> 'entries') with ordinality e (one, number)));
    end if;
    if look.facts ? 'items' then
        look.effect := look.effect || jsonb_build_object('items', look.facts -> 'items');
    end if;
    if look.facts ? 'evidence' then
        look.effect := look.effect || jsonb_build_object('evidence', look.facts -> 'evidence', 'operation', look.facts -> 'operation');
    end if;
    return look.effect || jsonb_build_object('objectId', look.object_id, 'objectVersion', look.object_version,
        'effectHash', look.effect_hash, 'currency', look.currency, 'amountMinor', look.amount_minor,
        'exponent', (select c.exponent from tekil.currency c where c.code = look.currency), 'warnings', look.warnings,
        'decidersNeeded', tekil.deciders_for(preview_action.kind, look.amount_minor, look.currency, look.effect),
        'approvers', array(select o.login from tekil.operator o join tekil.action_right t on t.role = o.role and t.may_decide
                            where t.kind = preview_action.kind and not o.disabled and o.operator_id <> me.operator_id
                              and not (t.kind = 'change_operator' and look.object_id = o.operator_id::text)
                              and not tekil.exceeds_limit('may_decide_up_to', t.kind, o.role, look.amount_minor, look.currency, look.effect)
                            order by o.login collate "C"),
        'balances', (select coalesce(jsonb_agg(jsonb_build_object('accountId', a.account_id,
                            'accountName', case when console.reads_customers() then a.owner_name end,
                            'availableMinor', b.available_minor, 'reservedMinor', b.reserved_minor, 'mayOverdraw', a.may_overdraw,
                            'currency', a.currency, 'owedMinor', coalesce((select d.owed_minor from tekil.debt d where d.account_id = a.account_id), 0)) order by a.account_id), '[]')
                       from tekil.account a
                      cross join lateral (select x.* from tekil.account_balance x where x.account_id = a.account_id offset 0) b
                      where a.account_id in (select (e ->> 'accountId')::bigint
                                               from jsonb_array_elements(look.effect -> 'entries') e
                                              union select (look.effect -> 'reservation' ->> 'accountId')::bigint)));
end
$$;
revoke all on function console.preview_action(text, text, bigint, jsonb) from public;
grant execute on function console.preview_action(text, text, bigint, jsonb) to tekil_support, tekil_auditor, tekil_admin;
