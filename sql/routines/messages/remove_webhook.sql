-- needs: audit/write_audit
-- Removes a merchant's webhook with its secrets. Returns how many undelivered events it discarded, or null if there is no
-- such merchant. With a null `by`, the caller writes the audit row.
create or replace function tekil.remove_webhook(merchant_name text, by text) returns bigint
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    id bigint;
    discarded bigint;
begin
    select m.merchant_id into id from tekil.merchant m where m.name = merchant_name for no key update;
    if id is null then
        return null;
    end if;
    delete from tekil.webhook_delivery d where d.merchant_id = id;
    get diagnostics discarded = row_count;
    delete from tekil.webhook_endpoint e where e.merchant_id = id;
    if found and by is not null then
        perform tekil.write_audit('owner', null, by, 'merchant.webhook_off', 'merchant ' || merchant_name, null,
            jsonb_build_object('discarded', discarded));
    end if;
    return discarded;
end
$$;
revoke all on function tekil.remove_webhook(text, text) from public;
