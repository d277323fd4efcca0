-- Takes the sales of voided lines out of the sums by which a provider's reserve is divided among its merchants.
-- tekil.note_lines has added them, and adds them again if they are imported again.
create or replace function tekil.uncount_sales(line_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    update tekil.provider_share s
       set sales_minor = greatest(0, s.sales_minor - v.sales_minor), paid_minor = greatest(0, s.paid_minor - v.paid_minor)
      from (select c.provider_id, c.currency, p.merchant_id,
                   case when x.payout_merchant_id is null then p.currency else c.currency end as paid_currency,
                   sum(c.claimed_minor) as sales_minor,
                   sum(case when x.payout_merchant_id is null then l.amount_minor else c.claimed_minor end) as paid_minor
              from unnest(line_ids) i (line_id)
              join tekil.clearing_line c using (line_id)
              join tekil.settlement_line l using (line_id)
              join tekil.payment p on p.operation_id = l.payment_id
              join tekil.provider x on x.provider_id = c.provider_id
             where l.kind = 'sale' and c.claimed_minor > 0
             group by 1, 2, 3, 4) v
     where (s.provider_id, s.currency, s.merchant_id, s.paid_currency)
           = (v.provider_id, v.currency, v.merchant_id, v.paid_currency);
end
$$;
revoke all on function tekil.uncount_sales from public;
