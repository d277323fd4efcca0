-- needs: secrets/secret_key_id setup/credentials_of
-- Replaces a value of tekil.stored_secret by a newly encrypted form of it. A value that has changed meanwhile stays.
-- The old one is named by its SHA-256, because the server may log a statement's parameters.
create or replace function tekil.replace_secret(payment uuid, old_hash bytea, encrypted bytea) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    if tekil.secret_key_id(encrypted) is null then
        raise exception 'the new value is not encrypted' using errcode = '22023';
    end if;
    if payment is not null then
        update tekil.idempotency_record r set payment_method = convert_from(encrypted, 'UTF8')
         where r.operation_id = payment and sha256(convert_to(r.payment_method, 'UTF8')) = old_hash;
        update tekil.idempotency_record r set buyer = convert_from(encrypted, 'UTF8')
         where r.operation_id = payment and sha256(convert_to(r.buyer, 'UTF8')) = old_hash;
        update tekil.staged_payment s set saved_method = convert_from(encrypted, 'UTF8')
         where s.payment_id = payment and sha256(convert_to(s.saved_method, 'UTF8')) = old_hash;
        return;
    end if;
    update tekil.request_secret q set secret = encrypted where sha256(q.secret) = old_hash;
    update tekil.request_secret q
       set secret = convert_to((select jsonb_object_agg(c.name, encode(case when sha256(c.value) = old_hash then encrypted else c.value end, 'hex'))
                                  from tekil.credentials_of(q.secret) c)::text, 'UTF8')
     where exists (select from tekil.credentials_of(q.secret) c where sha256(c.value) = old_hash);
    update tekil.provider_credential c set value = encrypted where sha256(c.value) = old_hash and c.name <> 'ca';
    update tekil.provider_secret e set events_secret = encrypted where sha256(e.events_secret) = old_hash;
    update tekil.provider_secret e set old_secret = encrypted where sha256(e.old_secret) = old_hash;
    update tekil.webhook_secret w set secret = encrypted where sha256(w.secret) = old_hash;
    update tekil.notification_channel n set secret = encrypted where sha256(n.secret) = old_hash;
end
$$;
revoke all on function tekil.replace_secret(uuid, bytea, bytea) from public;
grant execute on function tekil.replace_secret(uuid, bytea, bytea) to tekil_engine;
