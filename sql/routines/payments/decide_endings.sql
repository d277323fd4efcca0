-- needs: payments/finish_row payments/payment_json payments/status_without_answer
-- Decides what each payment becomes by its proof; null where it stays as it is. Locks the payments, in key order.
create or replace function tekil.decide_endings(held tekil.finish_row[], moment timestamptz, out decided tekil.finish_row[],
    out captured uuid[], out failed uuid[], out changed int)
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    select coalesce(array_agg(row (l.arrival, l.operation_id, l.merchant_id, l.idempotency_key, l.attempt, l.proof, l.reference,
               l.code, l.http_status, l.asked, l.overtaken, l.was, l.becomes, l.version + 1, l.message_sequence + 1,
               l.decline_code, l.failure_code, l.completed_at, l.payment_reference, l.amount_minor, l.currency,
               case when l.becomes <> l.was then
                   tekil.payment_json(l.operation_id, l.becomes, l.invoice_id, l.invoice_is_number, l.amount_minor,
                       l.currency, l.exponent, l.payment_reference, l.decline_code, l.failure_code,
                       l.created_at, l.completed_at) end)::tekil.finish_row), '{}'),
           coalesce(array_agg(l.operation_id) filter (where l.becomes = 'Completed'), '{}'),
           coalesce(array_agg(l.operation_id) filter (where l.becomes = 'Failed'), '{}'),
           count(*) filter (where l.becomes <> l.was)
      into decided, captured, failed, changed
      from (select h.*, p.status as was, p.version, p.message_sequence, p.invoice_id, p.invoice_is_number, p.amount_minor,
                   p.currency, u.exponent, coalesce(h.reference, p.provider_reference) as payment_reference, p.created_at,
                   case when h.proof = 'declined' then coalesce(h.code, 'declined') end as decline_code,
                   case when h.becomes = 'Failed' then
                       case h.proof when 'expired' then 'not_sent' when 'refused' then 'provider_refused'
                                    when 'not_found' then 'not_charged' end end as failure_code,
                   case when h.becomes in ('Completed', 'Failed') then moment end as completed_at
              from (select x.arrival, x.operation_id, x.merchant_id, x.idempotency_key, x.attempt, x.proof, x.reference,
                           x.code, x.http_status, x.asked, x.overtaken,
                           case when x.proof = 'captured' then 'Completed' when x.proof in ('declined', 'refused') then 'Failed'
                                else tekil.status_without_answer(x.operation_id, x.proof, x.code, moment) end as becomes
                      from unnest(held) x offset 0) h
              join tekil.payment p on p.operation_id = h.operation_id
              join tekil.currency u on u.code = p.currency
             order by p.operation_id for no key update of p) l;
end
$$;
revoke all on function tekil.decide_endings(tekil.finish_row[], timestamptz) from public;
grant execute on function tekil.decide_endings(tekil.finish_row[], timestamptz) to tekil_engine;
