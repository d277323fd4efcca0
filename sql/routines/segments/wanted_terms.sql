-- needs: segments/tag_term
-- The ranges of terms that a payment must have to pass the filter that `hints` describes; see console.payment_windows.
-- The cheapest to look up come first.
create or replace function tekil.wanted_terms(hints jsonb) returns table (field text, lowest bigint, highest bigint)
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
as $$
declare
    most constant bigint := 9e18;
    minute constant numeric := 60e6;
    merchant bigint; -- 0 for an unknown name
    provider bigint;
begin
    if hints ? 'merchant' then
        merchant := coalesce((select m.merchant_id from tekil.merchant m where m.name = hints ->> 'merchant'), 0);
    end if;
    if hints ? 'provider' then
        provider := coalesce((select v.provider_id from tekil.provider v where v.name = hints ->> 'provider'), 0);
    end if;
    return query
    select t.field, least(coalesce(t.lowest, -most), most)::bigint, least(coalesce(t.highest, most), most)::bigint
      from (select 'tag', x.term, x.term
              from jsonb_each_text(hints) h, tekil.tag_term(h.key, h.value) x (term)
             where h.key in ('currency', 'type', 'status', 'reason', 'refund', 'refunded', 'checkout', 'measured', 'slow', 'disputed')
            union all
            select 'tag', x.term, x.term
              from (values ('merchant/provider', merchant || '/' || provider), ('merchant/currency', merchant || '/' || (hints ->> 'currency')),
                           ('provider/currency', provider || '/' || (hints ->> 'currency')),
                           ('merchant/status', merchant || '/' || (hints ->> 'status')),
                           ('provider/status', provider || '/' || (hints ->> 'status')),
                           ('currency/status', (hints ->> 'currency') || '/' || (hints ->> 'status'))) h (name, value),
                   tekil.tag_term(h.name, h.value) x (term)
             where h.value is not null
            union all
            select h.field, h.id, h.id from (values ('merchant', merchant), ('provider', provider)) h (field, id) where h.id is not null
            union all
            select r.*
              from jsonb_to_record(hints) h (retried_from bigint, retried_before bigint, unknown_from bigint, unknown_before bigint,
                       account bigint, account_from bigint, account_to bigint, amount numeric, amount_over numeric, amount_from numeric,
                       amount_under numeric, amount_to numeric),
                   lateral (values
                       ('retried', floor(h.retried_from / minute), floor((h.retried_before - 1) / minute)),
                       ('unknown_until', floor(h.unknown_from / minute), null),
                       ('unknown_since', null, floor((h.unknown_before - 1) / minute)),
                       ('account', greatest(h.account, h.account_from), least(h.account, h.account_to)),
                       ('amount', greatest(h.amount * 10000, h.amount_from * 10000, h.amount_over * 10000 + 1),
                                  least(h.amount * 10000, h.amount_to * 10000, h.amount_under * 10000 - 1))) r (field, lowest, highest)
             where coalesce(r.lowest, r.highest) is not null) t (field, lowest, highest);
end
$$;
revoke all on function tekil.wanted_terms from public;
