-- needs: console/version people/uuid_of compact/payment_reference storage/key_record operations/refused_for
-- The payments that others know by this name, and what the name is: a provider's reference of it (reference) or of a refund
-- of it, a refund's id (refund), the id or key of a capture or cancellation (step),
-- or a key that was refused because this payment had paid the invoice (refused_key).
create function console.payments_known_as(name text) returns table (operation_id uuid, known_as text)
    language sql stable security definer rows 2
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
    select c.operation_id, 'reference' from tekil.payment_reference c where c.provider_reference = payments_known_as.name
    union
    select a.operation_id, 'reference' from tekil.provider v
      join tekil.charge_alias a on a.provider_id = v.provider_id and a.alias = payments_known_as.name
    union
    -- An Unknown payment may be told its reference without a change of state.
    select p.operation_id, 'reference' from tekil.payment p
     where p.operation_id = any (array(select r.operation_id from tekil.idempotency_record r
                                        where r.kind in ('payment', 'authorization', 'checkout') and r.status = 'Unknown'))
       and p.provider_reference = payments_known_as.name
    union
    select f.operation_id, 'refund' from tekil.refund f where f.provider_reference = payments_known_as.name
    union
    select f.operation_id, 'refund' from tekil.refund f where f.refund_id = tekil.uuid_of(payments_known_as.name)
    union
    select o.payment_id, 'step' from tekil.payment_step o
     where o.operation_id = tekil.uuid_of(payments_known_as.name) and o.operation_id <> o.payment_id
    union
    select r.payment_id, 'step' from tekil.merchant m, tekil.key_record(m.merchant_id, payments_known_as.name) r
     where r.kind in ('capture', 'cancellation')
    union
    select k, 'refused_key' from tekil.refused_for(payments_known_as.name) k
$$;
revoke all on function console.payments_known_as(text) from public;
grant execute on function console.payments_known_as(text) to tekil_support, tekil_auditor, tekil_admin;
