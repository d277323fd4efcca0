-- needs: stages/close_stages ledger/post_effects ledger/charge_effect ledger/release_effect ledger/system_account
-- Ends a staged payment on its provider's evidence, and posts the charge or releases the reservation. See tekil.close_stages.
create or replace function tekil.end_stages(paid tekil.payment, becomes text, charged_minor bigint, code text, is_declined boolean,
    instance uuid, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    effects tekil.effect_row[];
begin
    perform tekil.close_stages(paid, becomes, charged_minor, code, is_declined, moment);
    if becomes = 'Completed' then
        perform tekil.system_account('suspense', paid.currency, null)
           from tekil.account a where a.account_id = paid.collection_account_id and a.status <> 'open';
        effects := array(select row (e.*)::tekil.effect_row from tekil.charge_effect(array[paid.operation_id]) e);
    else
        effects := array(select row (e.*)::tekil.effect_row from tekil.release_effect(array[paid.operation_id]) e);
    end if;
    if cardinality(effects) > 0 then
        perform tekil.post_effects(effects, 'charge', 'engine ' || instance, moment);
    end if;
end
$$;
revoke all on function tekil.end_stages from public;
grant execute on function tekil.end_stages to tekil_engine;
