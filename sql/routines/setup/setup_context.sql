-- needs: setup/may_use_provider customers/customer_data ledger/account_balance setup/grant_conflict
-- What an approver needs besides the changed settings: the account's holder or the operator's role, and warnings.
-- `details` has full customer names, so it stays out of the audit log and is hidden from roles that see them masked.
-- `version` changes whenever the key, secret or password that the change replaces does, which makes an older request stale.
create or replace function tekil.setup_context(object_kind text, change text, fields jsonb, known jsonb, account tekil.account,
    out details jsonb, out warnings jsonb, out version bigint)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    role text := coalesce(fields ->> 'role', known ->> 'role');
    shown jsonb;
begin
    if object_kind = 'merchant' and change <> 'revoke_grant' then
        select * into account from tekil.account a
         where a.account_id = coalesce(fields ->> 'accountId', fields ->> 'defaultAccountId')::bigint;
    end if;
    shown := case when account.account_id is not null
                      then jsonb_build_object('owner', account.owner_name, 'accountKind', account.kind, 'currency', account.currency)
                  when change = 'reset_password' then jsonb_build_object('role', role) end;
    details := case when shown is not null then jsonb_build_object(
        'before', case object_kind when 'merchant' then '{}' else shown end,
        'after', shown || case object_kind when 'account' then fields else '{}' end) end;
    if change = 'erase_customer' then
        details := jsonb_build_object('before', fields, 'after', '{"customerId":null}'::jsonb);
    end if;
    warnings := to_jsonb(array_remove(array[
        case when change = 'erase_customer' then
            (select 'wallet_has_balance' from tekil.customer_data((known ->> 'merchantId')::bigint, fields ->> 'customerId') d
               join tekil.account_balance b on b.account_id = any (d.wallets) and b.available_minor <> 0 limit 1) end,
        case when object_kind = 'operator' and change <> 'adopt' then
            case role when 'finance' then 'requester_knows_approver_password' else 'requester_knows_password' end end,
        case when change = 'close' and account.collection_of is not null then 'closes_collection_account'
             when object_kind = 'merchant' then case (tekil.grant_conflict((known ->> 'merchantId')::bigint, account.account_id)).kind
                 when 'foreign' then 'other_merchants_account' when 'shared' then 'shared_account' end end] || array(
         select distinct
                case when tekil.provider_is_shared(v.provider_id) then 'ends_shared_use'
                     when exists (select from tekil.merchant m where m.merchant_id is distinct from (known ->> 'merchantId')::bigint
                                     and tekil.may_use_provider(m.merchant_id, v.provider_id)) then 'other_merchants_provider' end
           from tekil.provider v
          where object_kind = 'merchant' and v.kind <> 'internal' and (known -> 'providers' ? v.name) is not true
            and v.name in (case change when 'grant_provider' then fields ->> 'grantedProvider' end, fields ->> 'provider', fields ->> 'fallbackProvider')
            and exists (select from tekil.merchant m where m.merchant_id is distinct from (known ->> 'merchantId')::bigint)
          order by 1), null));
    version := coalesce((extract(epoch from case change
        when 'rotate_key' then (select m.api_key_set_at from tekil.merchant m where m.merchant_id = (known ->> 'merchantId')::bigint)
        when 'rotate_read_key' then (known ->> 'readKeyCreatedAt')::timestamptz
        when 'set' then (select max(c.set_at) from tekil.provider_credential c
                          where c.provider_id = (known ->> 'providerId')::bigint and fields ? c.name)
        when 'rotate_secret' then (known ->> 'secretCreatedAt')::timestamptz
        when 'reset_password' then (select o.password_reset_at from tekil.operator o where o.operator_id = (known ->> 'operatorId')::bigint)
        end) * 1000000)::bigint, 0);
end
$$;
revoke all on function tekil.setup_context(text, text, jsonb, jsonb, tekil.account) from public;
