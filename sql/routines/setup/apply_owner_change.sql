-- needs: setup/sole_merchant clearing/lines/adopt_other_traffic clearing/payouts/queue_merchant_payouts
-- Sets who owns a provider's fees, payouts and other traffic. Earlier postings stay as they are.
create or replace function tekil.apply_owner_change(provider bigint, change jsonb) returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.provider v
       set merchant_pays_fees = coalesce(change ->> 'feesPaidBy' = 'merchant', v.merchant_pays_fees),
           expects_other_traffic = coalesce(change ->> 'otherTraffic' = 'expected', v.expects_other_traffic),
           payout_merchant_id = case change ->> 'payoutsTo' when 'merchant' then tekil.sole_merchant(provider) when 'operator' then null
                                     else v.payout_merchant_id end
     where v.provider_id = provider;
    -- Without a grant, a merchant that is added later could use it too.
    insert into tekil.merchant_provider (provider_id, merchant_id)
    select provider, tekil.sole_merchant(provider) where change ->> 'payoutsTo' = 'merchant' and tekil.provider_is_shared(provider);
    select tekil.queue_merchant_payouts(provider, null) where change ->> 'payoutsTo' = 'merchant';
    select tekil.adopt_other_traffic(provider) where change ->> 'otherTraffic' = 'expected';
$$;
revoke all on function tekil.apply_owner_change from public;
