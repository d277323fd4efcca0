-- needs: payments/accept_row posting/draw_from_shards ledger/fold_account
-- Locks the payers of a batch in order, as their posting modes want it. Append-only ones fold what they were credited;
-- sharded ones are drawn from here, in arrival order: the operations whose money was found on shards.
create or replace function tekil.lock_payers(claims tekil.accept_row[]) returns uuid[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    payers bigint[] := array(select distinct c.account_id from unnest(claims) c where c.source = 'account');
    sharded bigint[] := array(select a.account_id from tekil.account a
                               where a.account_id = any (payers) and a.posting_mode = 'sharded' order by a.account_id);
    account bigint;
    wanted uuid[];
    amounts bigint[];
    drawn uuid[] := '{}';
begin
    perform from tekil.account a where a.account_id = any (payers) and a.account_id <> all (sharded)
      order by a.account_id for no key update;
    if cardinality(sharded) > 0 then
        perform from tekil.account a where a.account_id = any (sharded) order by a.account_id for key share;
    end if;
    if sharded <> array(select a.account_id from tekil.account a
                         where a.account_id = any (payers) and a.posting_mode = 'sharded' order by a.account_id) then
        raise exception 'an account was switched meanwhile' using errcode = '40001';
    end if;

    perform tekil.fold_account(a.account_id) from tekil.account a
     where a.account_id = any (payers) and a.posting_mode = 'append_only';
    for account in select a.account_id from tekil.account a
                    where a.account_id = any (sharded) and a.status = 'open' order by a.account_id
    loop
        select array_agg(c.operation_id order by c.arrival), array_agg(c.amount_minor order by c.arrival)
          into wanted, amounts from unnest(claims) c where c.account_id = account;
        drawn := drawn || array(select w.operation_id
                                  from unnest(wanted, tekil.draw_from_shards(account, wanted, amounts)) as w (operation_id, fits)
                                 where w.fits);
    end loop;
    return drawn;
end
$$;
revoke all on function tekil.lock_payers(tekil.accept_row[]) from public;
grant execute on function tekil.lock_payers(tekil.accept_row[]) to tekil_engine;
