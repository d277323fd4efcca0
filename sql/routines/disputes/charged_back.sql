-- The part of a payment that disputes keep from being refunded, up to what refunds leave. An open dispute counts even before its
-- money is withdrawn, and an inquiry does not. A dispute in another currency counts as the whole payment.
create or replace function tekil.charged_back(paid tekil.payment) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select greatest(0, least(coalesce(sum(case d.currency when (paid).currency then h.minor else sign(h.minor::numeric) * m.money end), 0),
                             m.money - (paid).refund_held_minor - (paid).refunded_minor))::bigint
      from (select coalesce((paid).captured_minor, (paid).amount_minor) as money) m
      left join tekil.dispute d on d.operation_id = (paid).operation_id and d.merchant_id is not null
     cross join lateral (select case when d.taken_minor = 0 and d.status = 'open' and not d.is_inquiry then d.amount_minor
                                     else d.taken_minor end as minor) h
     group by m.money
$$;
revoke all on function tekil.charged_back(tekil.payment) from public;
grant execute on function tekil.charged_back(tekil.payment) to tekil_engine;
