-- needs: versions/provider_error_json clearing/merchant_fee versions/with_members corrections/with_correction overview/pending_operation payments/amount_text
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
    if strpos(body, ',"failureCode":"provider_refused"') > 0 and strpos(body, ',"providerError":{') = 0 then
        members := concat(members, tekil.provider_error_json(object));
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
revoke all on function tekil.versioned_json from public;
grant execute on function tekil.versioned_json to tekil_engine;
