-- The payment that a merchant's reference means, of perhaps several tries for one order; no row where two fit equally.
-- Best is the one whose provider reference the line has; then one that is not yet known by any, with the same money; then
-- what failed; last, what the provider knows by another reference: a second charge of the same order. Two merchants may
-- have one number: where it fits payments of both, only the provider's reference tells.
-- charge_ref is the provider's of the charge that the line speaks of, null where it tells none. own_ref is that of what gives money back,
-- where many sources write the charge's: money comes back of a try that failed last of all.
-- Its text has no settings of its own, so that a statement over a batch takes it in.
create or replace function tekil.payment_of_reference(provider_id bigint, merchant_ref text, charge_ref text, own_ref text,
    amount_minor bigint, currency text) returns setof uuid
    language sql stable
begin atomic
    select (array_agg(c.operation_id))[1]
      from (select p.operation_id, rank() over (order by r.place) as best, r.place,
                   min(p.merchant_id) filter (where m.fits) over () is distinct from max(p.merchant_id) filter (where m.fits) over ()
                       as is_shared
              from tekil.payment p
              cross join lateral (select (p.currency, coalesce(p.captured_minor, p.amount_minor)) is not distinct from
                                         (payment_of_reference.currency, abs(payment_of_reference.amount_minor)) as fits,
                                         p.provider_reference is null or payment_of_reference.charge_ref is null as is_free) m
              cross join lateral (select case when p.provider_reference in (payment_of_reference.charge_ref, payment_of_reference.own_ref)
                                                   or payment_of_reference.own_ref is not null
                                                      and exists (select from tekil.settlement_line s
                                                                   where s.payment_id = p.operation_id and s.kind = 'sale'
                                                                     and s.provider_ref = payment_of_reference.own_ref) then 1
                                              when m.is_free and m.fits and p.status <> 'Failed' then 2
                                              when m.is_free and p.status <> 'Failed' then 3
                                              when m.is_free and m.fits then 4
                                              when p.status <> 'Failed' then 5 else 6 end as place) r
             where p.invoice_id = payment_of_reference.merchant_ref and p.provider_id = payment_of_reference.provider_id) c
     where c.best = 1 and (c.place = 1 or not c.is_shared)
    having count(*) = 1;
end;
revoke all on function tekil.payment_of_reference(bigint, text, text, text, bigint, text) from public;
grant execute on function tekil.payment_of_reference(bigint, text, text, text, bigint, text) to tekil_engine;
