-- needs: settlement/files/told_elsewhere
-- What of a payment its customer has got back by chargebacks, as settlement files tell it: each movement once, less what was reversed, and at
-- most what refunds leave. What was disputed of another charge than the one that settles it is none of the payment's. One in another currency is taken for the whole payment. What a held file tells waits for two people.
create or replace function tekil.charged_back(paid tekil.payment) returns bigint
    language sql stable
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
    select greatest(0, least(coalesce(sum(case when l.currency = (paid).currency then -l.amount_minor
                                           else -sign(l.amount_minor) * m.money end), 0),
                             m.money - (paid).refund_held_minor - (paid).refunded_minor))::bigint
      from (select coalesce((paid).captured_minor, (paid).amount_minor) as money) m
      left join tekil.settlement_line l
        on l.payment_id = (paid).operation_id and l.kind in ('chargeback', 'chargeback_reversal') and l.is_booked
           and (select f.consequences from tekil.settlement_file f where f.file_id = l.file_id) <> 'held'
           and not exists (select from tekil.told_elsewhere(l))
           and ((select bool_or(x.line_id is not null or s.provider_ref is not distinct from (paid).provider_reference)
                   from tekil.settlement_line s left join tekil.settlement_match x on x.line_id = s.line_id
                  where s.payment_id = l.payment_id and s.kind = 'sale' and s.provider_ref in (l.provider_ref, l.original_ref)
                    and (select f.consequences from tekil.settlement_file f where f.file_id = s.file_id) <> 'held') is not false
                or (select min(x.part) from tekil.settlement_match x
                      join tekil.settlement_line s on s.line_id = x.line_id
                      join tekil.settlement_file f on f.file_id = s.file_id and f.consequences <> 'held'
                     where x.leg_id = l.payment_id) is null)
     group by m.money
$$;
revoke all on function tekil.charged_back(tekil.payment) from public;
grant execute on function tekil.charged_back(tekil.payment) to tekil_engine;
