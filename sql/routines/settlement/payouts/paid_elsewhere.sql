-- needs: settlement/files/told_elsewhere
-- How much of this line's movement another file has put into a payout; null if none has. That is all of it, unless this line is the first
-- to give the fee or the net amount.
create or replace function tekil.paid_elsewhere(told tekil.settlement_line, moved_minor bigint) returns bigint
    language sql stable
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
    select case when bool_or(x.net_minor is not null or x.fee_minor is not null) then moved_minor
                else min(coalesce(x.settled_minor, x.amount_minor)) end
      from tekil.told_elsewhere(told) t (file_id)
     cross join lateral (
         select x.* from tekil.settlement_line x
          where x.payment_id = (told).payment_id and x.file_id = t.file_id
            and (x.kind, x.currency, x.amount_minor) = ((told).kind, (told).currency, (told).amount_minor)
         union all
         select x.* from tekil.settlement_line x
          where (told).payment_id is null and x.payment_id is null and x.provider_id = (told).provider_id
            and x.currency = (told).currency and x.amount_minor = (told).amount_minor and x.file_id = t.file_id
            and x.kind = (told).kind and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')) x
     -- Release 0.2.0 expected no payout from lines without a net amount.
     where x.value_date is not null
       and (x.net_minor is not null or exists (select from tekil.payout p where p.file_id = t.file_id)
            or exists (select from tekil.payout_change c where c.file_id = t.file_id))
$$;
revoke all on function tekil.paid_elsewhere(tekil.settlement_line, bigint) from public;
grant execute on function tekil.paid_elsewhere(tekil.settlement_line, bigint) to tekil_engine;
