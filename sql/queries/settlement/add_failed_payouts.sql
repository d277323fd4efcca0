-- Stores the payouts that a file ($1) of a provider ($2) lists as failed or cancelled.
insert into tekil.payout_failure (file_id, provider_id, reference, amount_minor, currency)
select distinct $1::bigint, $2::bigint, g.reference, abs(g.amount_minor), g.currency
  from unnest($3::text[], $4::bigint[], $5::text[]) as g (reference, amount_minor, currency)
