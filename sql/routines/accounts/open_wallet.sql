-- needs: accounts/account_json storage/key_refusal
-- Opens a wallet for a merchant and stores the response under its idempotency key, in one transaction. It runs as the owner,
-- because an engine may grant no other account. Outcomes: opened | replayed | mismatch | expired | key_refused,
-- whose body is the reason. A key's history outlives its record, so it never opens a second wallet.
create or replace function tekil.open_wallet(merchant bigint, key text, id uuid, version smallint, hash bytea, wanted_currency text,
    customer text, instance uuid, out outcome text, out body text, out wallet bigint)
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    refusal constant text := tekil.key_refusal(key);
    known tekil.idempotency_record;
begin
    select a.account_id, case when (a.currency, a.owner_name) is not distinct from (wanted_currency, customer) then 'expired'
                              else 'mismatch' end
      into wallet, outcome
      from tekil.key_event e join tekil.account a on a.account_id = (e.facts ->> 'accountId')::bigint
     where e.merchant_id = merchant and e.idempotency_key = key and e.kind = 'claimed'
       and not exists (select from tekil.idempotency_record r where r.merchant_id = merchant and r.idempotency_key = key)
     order by e.event_id desc limit 1;
    if found then
        return;
    end if;
    insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, kind, hash_version, request_hash, status,
        invoice_is_number, currency, lease_epoch, created_at, expires_at)
    select merchant, key, id, 'account', version, hash, 'Processing', false, wanted_currency, 1, moment, moment + m.key_retention
      from tekil.merchant m where m.merchant_id = merchant and refusal is null
    on conflict do nothing;
    if not found then
        select * into known from tekil.idempotency_record r where r.merchant_id = merchant and r.idempotency_key = key;
        if not found and refusal is not null then
            outcome := 'key_refused';
            body := refusal;
            return;
        elsif not found then
            raise exception 'the key was released meanwhile' using errcode = '40001';
        end if;
        outcome := case when (known.hash_version, known.request_hash) <> (version, hash) then 'mismatch'
                        when known.shrunk_at is not null or known.expires_at < moment then 'expired'
                        when known.operation_id = id then 'opened' else 'replayed' end;
        body := known.response_body;
        wallet := known.account_id;
        return;
    end if;
    insert into tekil.account (kind, owner_name, currency, normal_side, is_wallet)
    values ('customer', customer, wanted_currency, 'credit', true) returning account_id into wallet;
    insert into tekil.merchant_account (merchant_id, account_id) values (merchant, wallet);
    outcome := 'opened';
    body := tekil.account_json(merchant, wallet);
    update tekil.idempotency_record r
       set status = 'Completed', account_id = wallet, response_status = 201, response_body = body, completed_at = moment
     where r.merchant_id = merchant and r.idempotency_key = key;
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    values (merchant, key, id, 'claimed', instance, jsonb_build_object('accountId', wallet), moment);
end
$$;
revoke all on function tekil.open_wallet(bigint, text, uuid, smallint, bytea, text, text, uuid) from public;
grant execute on function tekil.open_wallet(bigint, text, uuid, smallint, bytea, text, text, uuid) to tekil_engine;
