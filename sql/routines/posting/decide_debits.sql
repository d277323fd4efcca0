-- needs: ledger/effect_row ledger/fold_account posting/draw_from_shards
-- Returns the verdicts of tekil.post. Each locked account takes its debits in arrival order, and declines only those that do not fit.
-- Shards are drawn from here; the caller moves the other accounts.
create or replace function tekil.decide_debits(effects tekil.effect_row[], apart bigint[]) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    account record;
    available bigint;
    fits boolean[];
    verdicts text[] := '{}';
begin
    if cardinality(apart) > 1 and (effects[1]).part = 'entry' then -- in one order, so that crossing transfers cannot deadlock
        perform from tekil.account_shard s where s.account_id = any (apart) order by s.account_id, s.shard for no key update;
    end if;
    for account in
        select d.*, a.status, a.posting_mode, a.may_overdraw, a.available_minor
          from (select e.account_id, bool_and(e.part = 'reservation') as reserves, array_agg(e.operation_id order by e.ordinality) as ids,
                       array_agg(-e.amount_minor order by e.ordinality) as amounts
                  from unnest(effects) with ordinality e where e.amount_minor < 0 group by e.account_id) d
          left join lateral (select * from tekil.account x where x.account_id = d.account_id offset 0) a on true
         order by d.account_id
    loop
        available := account.available_minor;
        fits := null;
        if account.status = 'open' and account.posting_mode = 'sharded' then
            fits := tekil.draw_from_shards(account.account_id, case when account.reserves then account.ids end, account.amounts);
        elsif account.posting_mode = 'append_only' then
            perform tekil.fold_account(account.account_id);
            available := (select a.available_minor from tekil.account a where a.account_id = account.account_id);
        end if;
        for i in 1 .. cardinality(account.ids) loop
            if account.status is distinct from 'open' then
                verdicts := verdicts || array[account.ids[i]::text, 'account_closed'];
            elsif coalesce(fits[i], account.may_overdraw or account.amounts[i] <= available) then
                available := available - account.amounts[i];
            else
                verdicts := verdicts || array[account.ids[i]::text, 'insufficient_funds'];
            end if;
        end loop;
    end loop;
    return jsonb_object(verdicts);
end
$$;
revoke all on function tekil.decide_debits from public;
grant execute on function tekil.decide_debits to tekil_engine;
