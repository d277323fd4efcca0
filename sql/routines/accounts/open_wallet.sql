-- needs: accounts/account_json operations/repeat_of operations/close_operations operations/decided_row operations/key_response storage/key_record
-- Opens a wallet for a merchant and stores the response under its idempotency key, in one transaction. It runs as the owner,
-- because an engine may grant no other account. Outcomes: opened | replay | mismatch | expired | key_refused,
-- whose body is the reason. A key's history outlives its record, so it never opens a second wallet.
-- A wallet without a customer id may have been erased, so it matches any.
create or replace function tekil.open_wallet(merchant bigint, key text, id uuid, version smallint, hash bytea, wanted_currency text,
    customer text, instance uuid, out outcome text, out body text, out wallet bigint)
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    claim tekil.claim_row;
    known record;
begin
    select a.account_id, case when a.currency = wanted_currency and (a.owner_name is null or a.owner_name = customer) then 'expired'
                              else 'mismatch' end
      into wallet, outcome
      from tekil.key_event e join tekil.account a on a.account_id = (e.facts ->> 'accountId')::bigint
     where e.merchant_id = merchant and e.idempotency_key = key and e.kind = 'claimed'
       and not exists (select from tekil.key_record(merchant, key) r where r.kind = 'account' and r.hash_version <> 0)
     order by e.event_id desc limit 1;
    if found then
        return;
    end if;
    claim := row (merchant, key, id, 'account', null, version, hash, null, null, null, null, null, false, null,
                                      wanted_currency, null, null, null, null, null, null, null);
    if not exists (select from tekil.claim_keys(array[claim], instance, '0')) then
        known := tekil.repeat_of(claim);
        outcome := case known.outcome when 'done' then 'opened' else known.outcome end;
        body := known.body;
        wallet := (select r.account_id from tekil.key_record(merchant, key) r);
        return;
    end if;
    insert into tekil.account (kind, owner_name, currency, normal_side, is_wallet)
    values ('customer', customer, wanted_currency, 'credit', true) returning account_id into wallet;
    insert into tekil.merchant_account (merchant_id, account_id) values (merchant, wallet);
    outcome := 'opened';
    body := tekil.account_json(merchant, wallet);
    update tekil.idempotency_record r set account_id = wallet where r.operation_id = id;
    perform tekil.close_operations(array[tekil.decided_row(id, 'Completed', body)], moment);
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    values (merchant, key, id, 'claimed', instance, jsonb_build_object('accountId', wallet), moment);
end
$$;
revoke all on function tekil.open_wallet(bigint, text, uuid, smallint, bytea, text, text, uuid) from public;
grant execute on function tekil.open_wallet(bigint, text, uuid, smallint, bytea, text, text, uuid) to tekil_engine;
