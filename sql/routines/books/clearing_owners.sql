-- Whose money a line is, at a provider account that other systems use too.

-- What decides the owners and days of a batch of lines. fee_merchant pays the fees that name no operation.
create type tekil.line_owners as (
    merchant_pays_fees boolean, fee_merchant bigint, payout_merchant bigint, is_shared boolean, other_lines bigint[],
    file_zone text, ledger_zone text);

create or replace function tekil.owners_of_lines(provider bigint, line_ids bigint[]) returns tekil.line_owners
    language sql stable
    set search_path = pg_catalog
as $$
    select v.merchant_pays_fees, case when v.merchant_pays_fees then tekil.sole_merchant(provider) end, v.payout_merchant_id, v.expects_other_traffic,
           case when v.expects_other_traffic then tekil.other_lines(line_ids) else tekil.certification_lines(provider, line_ids) end,
           v.settlement_zone, c.time_zone
      from tekil.provider v, tekil.ledger_calendar c where v.provider_id = provider and c.only_row
$$;

-- Those of a shared provider's judged lines that belong to another system: they name no operation, and have no open case and no booking.
create or replace function tekil.other_lines(line_ids bigint[]) returns bigint[]
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select array(
        select l.line_id from unnest(line_ids) i (line_id)
         cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
         where l.payment_id is null and l.withdrawal_id is null and l.kind not in ('fee', 'tax', 'payout', 'adjustment', 'reserve', 'conversion')
           and not exists (select from tekil.case_booking b where b.reference = l.provider_ref and b.provider_id = l.provider_id offset 0)
           and not exists (
               select from tekil.reconciliation_case c
                where c.operation_id is null
                  and c.subject in (l.line_key, md5(l.line_key || ' ' || l.occurrence)::uuid, tekil.uuid_of(l.operation_ref))
                  and (c.state = 'open' or exists (select from tekil.case_booking b where b.case_id = c.case_id)) offset 0))
$$;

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
        or substr(tekil.id_prefix_of_order(coalesce(operation_ref, merchant_ref)), 13, 1) = '7' is true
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
grant execute on function tekil.may_be_ours to tekil_engine;

-- When a provider becomes shared: resolves the open cases of other systems' lines, and has all such lines posted.
create or replace function tekil.adopt_other_traffic(provider bigint) returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
      from tekil.settlement_line l
     where c.state = 'open' and c.provider_id = provider and c.operation_id is null and l.line_id = c.line_id and l.kind <> 'entry'
       and c.kind in ('unexpected_charge', 'unexpected_refund', 'unexpected_withdrawal', 'chargeback')
       and not exists (select from tekil.case_booking b where b.case_id = c.case_id)
       and not tekil.may_be_ours(provider, l.amount_minor, l.currency, l.event_at, l.operation_ref, l.merchant_ref, l.provider_ref);
    update tekil.settlement_file f set cleared_line = 0
     where f.file_id in (select l.file_id from tekil.reconciliation_case c join tekil.settlement_line l using (line_id)
                          where c.provider_id = provider and c.operation_id is null);
$$;
