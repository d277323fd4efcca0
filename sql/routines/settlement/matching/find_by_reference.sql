-- Which payments the provider's own references of these lines name, one pass over payments for all of them: no index has
-- that column, so that finishing a payment stays cheap. The acquirer's references come again after a while, so there the
-- money must be the same and both sides unique; and an authorisation code, six characters, names no payment whose outcome is not
-- known: it would end it by chance. Null times: all payments.
create or replace function tekil.find_by_reference(provider_id bigint, line_ids bigint[], made_from timestamptz, made_to timestamptz)
    returns table (line_id bigint, operation_id uuid, named_by text)
    language sql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_nestloop = off
    set jit = off
as $$
    with wanted as materialized (
        select l.line_id, l.amount_minor, l.currency, l.event_at, l.instalment, l.instalments, r.named_by, r.reference, r.ends_unknown
          from unnest(line_ids) as i (line_id)
          cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
          cross join lateral (values ('provider', l.provider_ref, true), ('provider', l.original_ref, true),
                                     ('acquirer', l.other_refs ->> 'arn', true), ('acquirer', l.other_refs ->> 'rrn', true),
                                     ('acquirer', l.other_refs ->> 'authCode', false)) r (named_by, reference, ends_unknown)
         where l.payment_id is null and r.reference <> ''),
    found as (
        select w.line_id, w.named_by, p.operation_id,
               -- Instalments of one charge share its reference.
               count(*) over (partition by w.named_by, w.reference, p.operation_id, w.instalment) as lines
          from wanted w
          join tekil.payment p on p.provider_reference = w.reference
         where p.provider_id = find_by_reference.provider_id and (w.ends_unknown or p.status = 'Completed')
           and (made_from is null or p.created_at between made_from and made_to)
           and (w.named_by = 'provider'
                or made_from is not null and p.currency = w.currency
                   and (w.ends_unknown or w.event_at is null or p.created_at between w.event_at - interval '1 day' and w.event_at + interval '1 day')
                   and (coalesce(p.captured_minor, p.amount_minor) = w.amount_minor
                        or w.instalments > 1
                           and abs(w.amount_minor - coalesce(p.captured_minor, p.amount_minor) / w.instalments) < w.instalments)))
    select f.line_id, (array_agg(f.operation_id))[1], max(f.named_by)
      from found f where f.named_by = 'provider' or f.lines = 1
     group by f.line_id having count(distinct f.operation_id) = 1
$$;
revoke all on function tekil.find_by_reference(bigint, bigint[], timestamptz, timestamptz) from public;
grant execute on function tekil.find_by_reference(bigint, bigint[], timestamptz, timestamptz) to tekil_engine;
