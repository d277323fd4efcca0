-- Whether another file has a line without payment of the same money and instant, where one of the two tells no reference of the
-- provider. Asked before such lines are read one by one: equal charges of a day may be thousands, mostly all of one file.
create or replace function tekil.is_alike_elsewhere(told tekil.settlement_line) returns boolean
    language sql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
as $$
    select exists (select from tekil.settlement_line x
                    where x.payment_id is null and x.provider_id = (told).provider_id and x.currency = (told).currency
                      and x.amount_minor = (told).amount_minor and x.provider_ref is null and x.event_at = (told).event_at
                      and x.file_id < (told).file_id and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback'))
        or exists (select from tekil.settlement_line x
                    where x.payment_id is null and x.provider_id = (told).provider_id and x.currency = (told).currency
                      and x.amount_minor = (told).amount_minor and x.provider_ref is null and x.event_at = (told).event_at
                      and x.file_id > (told).file_id and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback'))
        or (told).provider_ref is null and exists (
               select from tekil.settlement_line x
                where x.payment_id is null and x.provider_id = (told).provider_id and x.currency = (told).currency
                  and x.amount_minor = (told).amount_minor and x.provider_ref is not null and x.event_at = (told).event_at
                  and x.file_id <> (told).file_id and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback'))
$$;
revoke all on function tekil.is_alike_elsewhere(tekil.settlement_line) from public;
grant execute on function tekil.is_alike_elsewhere(tekil.settlement_line) to tekil_engine;
