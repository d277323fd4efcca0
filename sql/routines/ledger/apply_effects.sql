-- needs: posting/move_plain_accounts posting/lock_for_posting posting/move_accounts
-- Locks and moves the accounts of effects whose entries are posted.
create or replace function tekil.apply_effects(effects tekil.effect_row[], posted_at timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if not tekil.move_plain_accounts(effects, true) then
        perform tekil.move_accounts(effects, tekil.lock_for_posting(effects), posted_at);
    end if;
end
$$;
revoke all on function tekil.apply_effects from public;
grant execute on function tekil.apply_effects to tekil_engine;
