-- needs: clearing/clearing_id payments/amount_text
-- The JSON members for the provider's fees on a payment and its refunds that the merchant has paid, or null.
create or replace function tekil.merchant_fee(payment uuid) returns text
    language plpgsql stable security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
begin
    return (select ',"fee":"' || tekil.amount_text(sum(p.amount_minor)::bigint, (select c.exponent from tekil.currency c where c.code = p.currency))
                   || '","feeCurrency":"' || p.currency || '"'
              from tekil.settlement_line l
             cross join lateral (select * from tekil.settlement_posting x where x.transaction_id = tekil.clearing_id('fee', l.line_id::text)
                                 union all
                                 select * from tekil.settlement_posting x where x.line_id = l.line_id and x.part <> 'fee' offset 0) p
             where l.payment_id = payment and p.debit = 'collection' and p.part like '%fee'
             group by p.currency order by min(l.line_id) limit 1);
end
$$;
revoke all on function tekil.merchant_fee from public;
grant execute on function tekil.merchant_fee to tekil_engine;
