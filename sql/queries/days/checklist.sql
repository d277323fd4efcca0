-- The checklist of the day $1, each item as a JSON object.
select json_build_object('item', i.item, 'kind', i.kind, 'provider', i.provider, 'detail', i.detail,
           'amount', tekil.decimal_text(i.amount_minor, i.exponent), 'currency', i.currency,
           'since', tekil.utc_text(timestamptz 'epoch' + i.since_us * interval '1 microsecond'), 'carriedBy', i.carried_by,
           'carriedAt', tekil.utc_text(timestamptz 'epoch' + i.carried_us * interval '1 microsecond'), 'note', i.note)::text
  from console.day_items($1::date) i order by i.kind, i.since_us, i.item
