-- needs: clearing/clearing_id clearing/post_clearing settlement/files/told_elsewhere
-- Notes which of these lines of one file belong to token payments or withdrawals, and posts their fees, once per line. At a provider that
-- takes only tokens, every line does. Elsewhere a fee or an adjustment does if the file has token payments and no others.
create or replace function tekil.clear_lines(file tekil.settlement_file, line_ids bigint[], posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    takes_only_tokens constant boolean := (select k.funds = 'token' from tekil.provider v join tekil.provider_kind k using (kind)
                                            where v.provider_id = file.provider_id);
    fees record;
begin
    with lines as materialized (
        select l.line_id, l.payment_id, coalesce(l.fee_currency, m.currency) as fee_currency, m.currency,
               l.other_refs ->> 'payout' as reference, t.is_repeated,
               case when l.kind = 'payout' then 0 else m.net_minor end as net_minor,
               case when t.has_fee then 0
                    -- Its dispute posts the fee, which an event may have reported first.
                    when l.kind in ('chargeback', 'chargeback_reversal') and l.payment_id is not null and l.amount_minor <> 0
                         and not t.is_repeated then 0
                    when l.kind in ('fee', 'tax') then -m.net_minor else coalesce(l.fee_minor, 0) end as fee_minor
          from unnest(line_ids) i (line_id)
         cross join lateral (select x from tekil.settlement_line x where x.line_id = i.line_id offset 0) w (whole)
         cross join lateral (select (w.whole).*) l
         cross join lateral (select coalesce(l.net_currency, l.settled_currency, l.currency, l.fee_currency) as currency,
                    coalesce(l.net_minor, coalesce(l.settled_minor, l.amount_minor, 0) - coalesce(l.fee_minor, 0)) as net_minor) m
         -- Another report may list the same movement, with or without its fee.
         cross join lateral (
             select count(*) > 0 as is_repeated, bool_or(o.fee_minor is not null) as has_fee
               from tekil.told_elsewhere(w.whole) e (file_id)
               left join lateral (
                   select x.* from tekil.settlement_line x where x.payment_id = l.payment_id
                   union all
                   select x.* from tekil.settlement_line x
                    where l.payment_id is null and x.payment_id is null and x.provider_id = l.provider_id and x.currency = l.currency
                      and x.amount_minor = l.amount_minor and x.provider_ref = l.provider_ref
                      and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')) o on o.file_id = e.file_id
                     and (o.kind, o.amount_minor) = (l.kind, l.amount_minor)
                     and (o.line_id < l.line_id or exists (select from tekil.clearing_line c where c.line_id = o.line_id and c.fee_minor <> 0))
              where l.payment_id is not null or l.provider_ref is not null) t
         where l.is_booked and m.currency is not null
           and case when takes_only_tokens or l.withdrawal_id is not null or l.kind in ('withdrawal', 'withdrawal_return') then true
                    when l.payment_id is not null then (select p.source <> 'account' from tekil.payment p where p.operation_id = l.payment_id)
                    when l.kind in ('fee', 'tax', 'payout', 'adjustment', 'reserve', 'conversion') then (
                        select bool_and(p.source <> 'account') from tekil.settlement_line x
                          join tekil.payment p on p.operation_id = x.payment_id where x.file_id = file.file_id) end),
    noted as (
        insert into tekil.clearing_line (line_id, provider_id, file_id, fee_minor, net_minor, currency, reference)
        select l.line_id, file.provider_id, file.file_id, l.fee_minor,
               -- The first report counted the gross amount for the payout, unless only this one names the payout.
               case when l.is_repeated and exists (
                             select from tekil.settlement_line o join tekil.clearing_line c on c.line_id = o.line_id
                              where o.payment_id = l.payment_id and o.file_id <> file.file_id and c.reference = l.reference)
                    then -l.fee_minor else l.net_minor end, l.currency, l.reference
          from lines l order by l.line_id
        on conflict do nothing
        returning line_id)
    select array_agg(tekil.clearing_id('fee', l.line_id::text)) as ids, array_agg(l.payment_id) as payments,
           array_agg(l.fee_minor) as amounts, array_agg(l.fee_currency) as currencies into fees
      from lines l join noted n on n.line_id = l.line_id where l.fee_minor <> 0;
    if fees.ids is not null then
        perform tekil.post_clearing('fee', 'fees', file.provider_id, fees.ids, fees.payments, fees.amounts, fees.currencies, posted_by);
    end if;
end
$$;
revoke all on function tekil.clear_lines(tekil.settlement_file, bigint[], text) from public;
