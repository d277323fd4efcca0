-- needs: setup/change_setup_as_owner setup/preview_setup days/set_ledger_zone
-- The guided setup of a database without operators: all changes are applied, or none. Each is an object of kind, name,
-- amountMinor, change and secret (hex). Funding and merchants use the account that was opened before them.
-- The kind set_zone names the ledger's time zone.
-- With only_check, the changes are validated independently and nothing is applied. A refusal's facts name the change by `index`.
create or replace function tekil.first_setup(changes jsonb, only_check boolean, made_by text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    item jsonb;
    item_index int;
    change jsonb;
    look tekil.action_look;
    answer jsonb;
    made jsonb := '{}';
begin
    perform from tekil.operator_role r where r.role = 'admin' for update; -- one guided setup at a time
    if exists (select from tekil.operator) then
        return tekil.answer('not_allowed');
    end if;
    for item, item_index in select c.value, c.ordinality - 1 from jsonb_array_elements(changes) with ordinality c loop
        change := (item -> 'change') - 'simulated';
        if item ->> 'kind' = 'change_merchant' then
            change := change || jsonb_build_object('defaultAccountId', made -> 'accountId');
        end if;
        if item ->> 'kind' = 'set_zone' then
            continue when only_check;
            continue when tekil.set_ledger_zone(item ->> 'name', made_by);
            answer := tekil.answer('change_invalid', '{"field": "name", "problem": "zone"}');
        elsif only_check then
            look := tekil.preview_setup(item ->> 'kind', item ->> 'name', null, change);
            answer := tekil.answer(coalesce(look.code, 'done'), look.facts);
        else
            answer := tekil.change_setup_as_owner(item ->> 'kind',
                case item ->> 'kind' when 'fund_account' then made ->> 'accountId' else item ->> 'name' end,
                (item ->> 'amountMinor')::bigint, change, decode(item ->> 'secret', 'hex'), made_by);
        end if;
        if answer ->> 'outcome' <> 'done' then
            raise exception using errcode = 'TK004';
        end if;
        made := made || (answer -> 'facts');
        update tekil.provider v set simulated = true
         where not only_check and item #> '{change,simulated}' = 'true' and v.name = item ->> 'name';
    end loop;
    return tekil.answer('done', made);
exception when sqlstate 'TK004' then
    return jsonb_set(answer, '{facts,index}', to_jsonb(item_index));
end
$$;
revoke all on function tekil.first_setup(jsonb, boolean, text) from public;
