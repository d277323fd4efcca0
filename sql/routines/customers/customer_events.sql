-- needs: customers/customer_payments customers/repeated_requests customers/payment_events
-- The rows of a customer's timeline that an index finds by time: payments with their repeated requests, transfers and withdrawals.
-- Payments before `recent` bring their refunds, disputes and cases along, in the payment's place.
create or replace function tekil.customer_events(c tekil.customer, since timestamptz, until timestamptz, recent timestamptz)
    returns setof tekil.customer_event
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
    set enable_seqscan = off
as $$
begin
    return query
    select e.* from tekil.customer_payments(c, since, until) p
     cross join lateral (select (p.paid).*) x
     cross join lateral (
        select 'payment/' || x.operation_id, 'payment', p.at, p.at, 'payment/' || x.operation_id, coalesce(x.stage, x.status),
               coalesce(x.captured_minor, x.amount_minor), x.currency, x.invoice_id, x.idempotency_key collate "default",
               case when x.collection_account_id = any (c.wallets) then 'top_up' end
        union all
        select 'payment/' || x.operation_id || '/' || md5(r.idempotency_key || r.is_other_key), 'repeat', p.at, r.last_at,
               'payment/' || x.operation_id, case when r.is_other_key then 'refused' else 'repeated' end, null, null, x.invoice_id,
               r.idempotency_key, r.times::text
          from tekil.repeated_requests(p.paid) r
        union all
        select 'payment/' || x.operation_id || '/' || v.id, v.kind, p.at, v.at, v.link, v.status, v.amount_minor, v.currency, v.reference,
               v.idempotency_key, v.detail
          from tekil.payment_events(p.paid) v where p.at < recent) e;
    if c.wallets = '{}' then
        return;
    end if;
    return query
    select distinct e.* from unnest(c.wallets) w
     cross join lateral (select x.* from tekil.merchant_transfer x where x.from_account_id = w and x.created_at between since and until
                         union all
                         select x.* from tekil.merchant_transfer x where x.to_account_id = w and x.created_at between since and until
                         offset 0) t
     cross join lateral (
        select 'transfer/' || t.transfer_id, 'transfer', t.created_at, t.created_at, 'transfer/' || t.transfer_id, t.status,
               t.amount_minor, t.currency, t.reference, t.idempotency_key, case when t.from_account_id = any (c.wallets) then 'out' else 'in' end
        union all
        select 'repeat/' || t.transfer_id, 'repeat', t.created_at, r.last_at, 'transfer/' || t.transfer_id, 'repeated', null, null, t.reference,
               t.idempotency_key, r.times::text
          from tekil.key_repeats(t.merchant_id, t.idempotency_key, t.transfer_id) r) e;
    return query
    select e.* from unnest(c.wallets) w
     cross join lateral (select y.* from tekil.withdrawal y where y.account_id = w and y.created_at between since and until offset 0) x
     cross join lateral (
        select 'withdrawal/' || x.withdrawal_id, 'withdrawal', x.created_at, x.created_at, 'withdrawal/' || x.withdrawal_id,
               case when x.approval = 'pending' then 'AwaitingApproval'
                    when x.status = 'Completed' and x.returned_at is not null then 'Returned' else x.status end,
               x.amount_minor, x.currency, x.reference, x.idempotency_key, null::text
        union all
        select 'repeat/' || x.withdrawal_id, 'repeat', x.created_at, r.last_at, 'withdrawal/' || x.withdrawal_id, 'repeated', null, null,
               x.reference, x.idempotency_key, r.times::text
          from tekil.key_repeats(x.merchant_id, x.idempotency_key, x.withdrawal_id) r
        union all
        select 'withdrawal/' || x.withdrawal_id || '/' || k.case_id, 'case', x.created_at, k.opened_at, 'case/' || k.case_id, k.state,
               k.at_risk_minor, k.currency, x.reference, null, k.kind
          from tekil.reconciliation_case k where k.subject = x.withdrawal_id and k.operation_id is null) e;
end
$$;
revoke all on function tekil.customer_events(tekil.customer, timestamptz, timestamptz, timestamptz) from public;
