-- needs: setup/setup_problem actions/effect_json
-- The entries that adding funds would post. The funding account is named by its purpose, because it may not exist yet.
create or replace function tekil.preview_funding(object_id text, amount_minor bigint) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    target tekil.account;
begin
    select * into target from tekil.account a
     where a.account_id = case when object_id ~ '^[0-9]{1,18}$' then object_id::bigint end and a.kind <> 'system' and a.status = 'open';
    if not found then
        look.code := 'change_invalid';
        look.facts := tekil.setup_problem('name', 'no_account');
    elsif (amount_minor between 1 and 1000000000000000) is not true then
        look.code := 'amount_invalid';
    else
        look.object_id := target.account_id::text;
        look.object_version := 0;
        look.amount_minor := amount_minor;
        look.currency := target.currency;
        look.warnings := '[]';
        look.effect := tekil.effect_json(array[
            row (null, 'entry', 1, null, -amount_minor, target.currency, null, '{"purpose":"funding"}')::tekil.effect_preview,
            row (null, 'entry', 2, target.account_id, amount_minor, target.currency, null, null)::tekil.effect_preview])
            || jsonb_build_object('setup', jsonb_build_object('change', 'fund', 'name', look.object_id),
                                  'before', '{}'::jsonb, 'after', '{}'::jsonb);
    end if;
    return look;
end
$$;
revoke all on function tekil.preview_funding(text, bigint) from public;
