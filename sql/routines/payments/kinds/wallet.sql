-- Wallets, and the accounts that a merchant may use.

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
    claim := tekil.claim_row(merchant_id => merchant, idempotency_key => key, operation_id => id, kind => 'account',
                             hash_version => version, request_hash => hash, invoice_is_number => false,
                             currency => wanted_currency);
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
grant execute on function tekil.open_wallet(bigint, text, uuid, smallint, bytea, text, text, uuid) to tekil_engine;

-- Why a merchant cannot move this currency on an account: no_account | other_currency. Null if it can.
create or replace function tekil.account_problem(merchant bigint, account bigint, wanted_currency text) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select case when u.account_id is null then 'no_account' when u.currency <> wanted_currency then 'other_currency' end
              from (select) one left join tekil.usable_account u on u.merchant_id = merchant and u.account_id = account and u.status = 'open');
end
$$;
grant execute on function tekil.account_problem to tekil_engine;

-- The accounts that a merchant may debit: those granted to it, and its collection accounts. Closed ones are included.
create or replace view tekil.usable_account as
select g.merchant_id, a.account_id, a.currency, a.status
  from tekil.merchant_account g join tekil.account a on a.account_id = g.account_id
 where a.kind <> 'system' and a.collection_of is distinct from g.merchant_id
union all
select a.collection_of, a.account_id, a.currency, a.status from tekil.account a where a.collection_of is not null;
grant select on tekil.usable_account to tekil_engine;

-- The JSON that a merchant gets for accounts, in the order given. It leaves out those that the merchant may not use.
-- API version 2 adds `held` and `withdrawable`. A page takes one call, because its accounts share one withdrawal limit.
create or replace function tekil.accounts_json(merchant bigint, accounts bigint[])
    returns table (body text, account_id bigint, place bigint)
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    is_version_1 constant boolean := (select m.api_version = 1 from tekil.merchant m where m.merchant_id = merchant);
    withdrawable jsonb;
begin
    if not is_version_1 then
        select jsonb_object_agg(w.account_id, w.amount_minor) into withdrawable
          from tekil.withdrawable_amounts(merchant, accounts) w;
    end if;
    return query
    select concat('{"accountId":', a.account_id, ',"currency":"', a.currency,
               '","available":"', tekil.amount_text(b.available_minor, c.exponent),
               '","reserved":"', tekil.amount_text(b.reserved_minor, c.exponent),
               '","owed":"', tekil.amount_text(coalesce(d.owed_minor, 0), c.exponent),
               '","status":"', a.status, '"',
               case a.collection_of when merchant then ',"isCollection":true' end,
               case when a.is_wallet then ',"customerId":' || to_json(a.owner_name)::text end,
               case when not is_version_1 then concat(
                   ',"held":"', tekil.amount_text(h.held_minor, c.exponent),
                   '","withdrawable":"', tekil.amount_text(withdrawable[a.account_id::text]::bigint, c.exponent), '"') end,
               '}'),
           a.account_id, i.place
      from unnest(accounts) with ordinality i (id, place)
     cross join lateral (select * from tekil.account x where x.account_id = i.id offset 0) a
     cross join lateral (select * from tekil.account_balance x where x.account_id = i.id offset 0) b
      left join lateral (select * from tekil.debt x where x.account_id = i.id offset 0) d on true
     cross join lateral (select coalesce(sum(r.amount_minor), 0)::bigint as held_minor from tekil.stored_reservation r
                          where r.account_id = i.id and r.is_indexed and r.status = 'Active' and r.holder = 'case') h
      join tekil.currency c on c.code = a.currency
     where exists (select from tekil.usable_account g where g.merchant_id = merchant and g.account_id = i.id offset 0)
     order by i.place;
end
$$;
grant execute on function tekil.accounts_json to tekil_engine;

-- The same for one account, or null.
create or replace function tekil.account_json(merchant_id bigint, account_id bigint) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select j.body from tekil.accounts_json(merchant_id, array[account_json.account_id]) j
$$;
grant execute on function tekil.account_json(bigint, bigint) to tekil_engine;
