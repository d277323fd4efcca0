-- Stored bodies are those of API version 1. Later members and event types are added when a body is read.

-- An object as its merchant's API version shows it. `body` is version 1's JSON, whose first member identifies the object.
-- Every member of version 2 is added here, so a reader that does not call this, such as an older engine, serves version 1.
-- Accounts are the exception: see tekil.accounts_json.
create or replace function tekil.versioned_json(merchant bigint, body text) returns text
    language plpgsql stable strict
    set search_path = pg_catalog
as $$
declare
    id_member constant text := split_part(body, '"', 2);
    shown_status constant text := split_part(body, ',"status":"', 2);
    object uuid;
    members text;
    is_staged boolean;
begin
    if (select m.api_version from tekil.merchant m where m.merchant_id = merchant) = 1 then
        return body;
    -- Matching the whole body is slow. 54 characters hold the longest first member, withdrawalId.
    elsif left(body, 54) !~ '^\{"(operation|refund|withdrawal)Id":"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"' or right(body, 1) <> '}' then
        return body; -- also a damaged message, which must not fail its batch
    end if;
    object := split_part(body, '"', 4);
    if id_member = 'operationId' then
        select concat(',"customerId":' || to_json(o.customer_id), ',"paymentType":' || to_json(o.payment_type),
                      ',"provider":' || (select to_json(v.name) from tekil.provider v where v.provider_id = o.provider_id),
                      ',"accountId":' || o.payer, ',"creditAccountId":' || o.wallet, ',"description":' || to_json(o.description),
                      (select tekil.merchant_fee(object) from tekil.settlement_line l where l.payment_id = object limit 1)), o.is_staged
          into members, is_staged
          from (select p.customer_id, p.payment_type, p.description, p.provider_id, case p.source when 'account' then p.account_id end as payer,
                       case p.source when 'top_up' then p.collection_account_id end as wallet, p.stage is not null as is_staged
                  from tekil.payment p where p.operation_id = object
                union all
                select r.customer_id, r.payment_type, r.description, r.provider_id, r.account_id, r.credit_account_id, false
                  from tekil.idempotency_record r where r.operation_id = object limit 1) o;
    end if;
    if is_staged then
        members := concat(members, (
            select case when not starts_with(shown_status, 'Completed')
                        then case when s.authorized_until is null then ',"lastDeclineCode":' || to_json(s.last_decline_code) end
                        when s.offers_instalments or s.instalments > 1 then (
                            select ',"instalments":' || coalesce(s.instalments, 1) || ',"surcharge":"'
                                   || tekil.amount_text(greatest(p.captured_minor - p.amount_minor, 0), c.exponent) || '"'
                              from tekil.payment p join tekil.currency c on c.code = p.currency where p.operation_id = object) end
              from tekil.staged_payment s where s.payment_id = object));
    end if;
    if strpos(body, ',"failureCode":"provider_refused"') + strpos(body, ',"declineCode":"') > 0
       and strpos(body, ',"providerError":{') = 0 then
        members := concat(members, tekil.provider_error_json(object));
    end if;
    if starts_with(shown_status, 'Completed') or starts_with(shown_status, 'Authorized') then
        perform from tekil.bank_reference b where b.object_id = object; -- cheaper than the call
        if found and strpos(tekil.without_metadata(body), ',"authorizationCode":"') = 0 then
            members := concat(members, ',"authorizationCode":' || to_json(tekil.authorization_code(object)));
        end if;
    end if;
    if starts_with(shown_status, 'Unknown') then
        members := concat(members, (select ',"pendingReason":' || to_json(n.reason) from tekil.pending_operation n where n.id = object));
    elsif strpos(body, ',"completedAt":null') = 0 and strpos(body, ',"correction":{') = 0 then
        perform from tekil.correction c where c.object_id = object; -- cheaper than the call, and usually finds nothing
        if found then
            body := tekil.with_correction(body, object);
        end if;
    end if;
    return tekil.with_members(body, members);
end
$$;
grant execute on function tekil.versioned_json to tekil_engine;

-- tekil.versioned_json for the data of a tekil.message_json. It runs at each send, so that no queue stores a customer id.
create or replace function tekil.versioned_message(merchant bigint, message text) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    head constant int := nullif(strpos(message, ',"data":'), 0) + 7;
begin
    return coalesce(left(message, head) || tekil.versioned_json(merchant, left(substr(message, head + 1), -1)) || '}', message);
end
$$;
grant execute on function tekil.versioned_message to tekil_engine;

-- The member providerError of a payment, refund or withdrawal, after a comma; null if its provider has explained no refusal.
create or replace function tekil.provider_error_json(id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select ',"providerError":' || nullif(json_strip_nulls(json_build_object('code', e.code, 'message', e.message,
                       'parameter', e.parameter, 'requestId', e.request_id))::text, '{}')
              from tekil.provider_error e where e.object_id = id);
end
$$;
grant execute on function tekil.provider_error_json to tekil_engine;

-- Whether an API version has this kind of event. A test event is sent only on request, so every version has it.
create or replace function tekil.has_event(version int, kind text) returns boolean
    language sql immutable parallel safe
    return version > 1 or kind = 'WebhookTest' or not tekil.is_version_2_event(kind);
grant execute on function tekil.has_event to tekil_engine;

-- Whether version 1 of the merchant API lacks this kind of message. The list is version 1's, and never changes.
create or replace function tekil.is_version_2_event(kind text) returns boolean
    language sql immutable parallel safe
    return kind <> all ('{PaymentRequested,PaymentCompleted,PaymentFailed,PaymentUnknown,PaymentAuthorized,PaymentCanceled,'
        'RefundRequested,RefundCompleted,RefundFailed,RefundUnknown,DisputeOpened,DisputeWon,DisputeLost,DisputeVoided,'
        'WithdrawalCompleted,WithdrawalFailed,WithdrawalUnknown,WithdrawalReturned}'::text[]);
grant execute on function tekil.is_version_2_event to tekil_engine;

-- Sets a merchant's API version. Version 1 discards the undelivered events that it lacks, which would hold back later ones.
create or replace function tekil.set_api_version(merchant bigint, version int) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.merchant m set api_version = version where m.merchant_id = merchant and m.api_version <> version;
    if found and version = 1 then
        delete from tekil.outbox_message m
         where tekil.is_version_2_event(m.kind)
           and (select o.merchant_id from tekil.message_owner o where o.operation_id = m.operation_id limit 1) = merchant;
        delete from tekil.webhook_delivery d where d.merchant_id = merchant and tekil.is_version_2_event(d.kind);
    end if;
end
$$;
