-- Has a merchant's payouts from this day on divided again, because money that is not the merchant's has changed.
create or replace function tekil.queue_foreign_shares(provider bigint, since date) returns void
    language sql strict
    set search_path = pg_catalog
as $$
    update tekil.clearing_payout c set is_due = true from tekil.payout p
     where p.provider_id = provider and p.pays_on >= since and c.payout_id = p.payout_id and c.merchant_id is not null and not c.is_due
$$;
revoke all on function tekil.queue_foreign_shares from public;
