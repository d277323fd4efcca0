-- needs: evidence/is_near people/uuid_of
-- Whether a movement that names no operation could still be Tekil's, so that it needs its case even at a shared provider.
create or replace function tekil.may_be_ours(provider bigint, amount bigint, of_currency text, event_at timestamptz, operation_ref text,
    merchant_ref text, provider_ref text) returns boolean
    language plpgsql stable security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
begin
    -- Tekil's ids are version 7, and a restore may have lost the operation.
    return substr(tekil.uuid_of(operation_ref)::text, 15, 1) = '7' is true
        or exists (select from (select * from tekil.payment x where x.invoice_id = merchant_ref offset 0) p where p.provider_id = provider)
        or exists (select from tekil.case_booking b where b.reference = provider_ref and b.provider_id = provider)
        or exists (select from tekil.idempotency_record r
                    where r.status in ('Processing', 'Unknown') and r.provider_id = provider and (r.amount_minor, r.currency) = (abs(amount), of_currency)
                      and (r.kind in ('refund', 'withdrawal')) = (amount < 0) and tekil.is_near(event_at, r.kind, r.created_at) is not false)
        or exists (select from tekil.reconciliation_case c
                    where c.state = 'open' and c.kind in ('missing_charge', 'missing_refund') and c.provider_id = provider and c.at_risk_minor = abs(amount))
        -- A duplicate, or the late charge of a Failed payment.
        or exists (select from tekil.payment p
                    where p.created_at between event_at - interval '5 minutes' and event_at + interval '1 minute'
                      and (p.provider_id, p.amount_minor, p.currency) = (provider, amount, of_currency));
end
$$;
revoke all on function tekil.may_be_ours from public;
grant execute on function tekil.may_be_ours to tekil_engine;
