-- needs: settlement/files/told_elsewhere
-- Whether another file has told this line's movement with the day and the money of its payout, so that it is in that one.
create or replace function tekil.paid_elsewhere(told tekil.settlement_line) returns boolean
    language sql stable
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
    select exists (
        select from tekil.told_elsewhere(told) t (file_id)
         cross join lateral (
             select x.value_date, x.net_minor from tekil.settlement_line x
              where x.payment_id = (told).payment_id and x.file_id = t.file_id
                and (x.kind, x.currency, x.amount_minor) = ((told).kind, (told).currency, (told).amount_minor)
             union all
             select x.value_date, x.net_minor from tekil.settlement_line x
              where (told).payment_id is null and x.payment_id is null and x.provider_id = (told).provider_id
                and x.currency = (told).currency and x.amount_minor = (told).amount_minor and x.file_id = t.file_id
                and x.kind = (told).kind and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')) x
         where x.value_date is not null and x.net_minor is not null)
$$;
revoke all on function tekil.paid_elsewhere(tekil.settlement_line) from public;
grant execute on function tekil.paid_elsewhere(tekil.settlement_line) to tekil_engine;
