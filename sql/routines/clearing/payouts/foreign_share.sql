-- needs: clearing/posting/posted_leg
-- How much of a merchant's payout is other traffic, a top-up, a loan or an opening balance that was never in its collection account.
-- Reports rarely say, so that money is taken to be paid out first. It is negative if the merchant's sales repaid such money.
create or replace function tekil.foreign_share(payout tekil.payout, paid_minor bigint) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select least(greatest(paid_minor, 0), coalesce(sum(x.amount_minor), 0))::bigint
      from (select -p.amount_minor from tekil.posted_leg p
             where (p.provider_id, p.currency) = ((payout).provider_id, (payout).currency) and p.foreign_from <= (payout).pays_on
            union all
            select j.foreign_minor from tekil.journal_line j
             where (j.provider_id, j.currency) = ((payout).provider_id, (payout).currency)
               and not exists (select from tekil.payout o join tekil.clearing_payout c using (payout_id) -- it went to the operator
                                where o.provider_id = j.provider_id and o.pays_on >= j.posted_at::date and c.merchant_id is null and c.posted_minor <> 0)
            union all
            select s.foreign_minor - s.foreign_held_minor from tekil.provider_share s
             where (s.provider_id, s.currency) = ((payout).provider_id, (payout).currency)
            union all
            select -c.foreign_minor from tekil.clearing_payout c join tekil.payout o using (payout_id)
             where (o.provider_id, o.currency) = ((payout).provider_id, (payout).currency)
               and (o.pays_on, o.payout_id) < ((payout).pays_on, (payout).payout_id) and c.foreign_minor <> 0) x (amount_minor)
$$;
revoke all on function tekil.foreign_share from public;
