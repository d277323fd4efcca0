-- needs: clearing/clearing_id clearing/post_clearing clearing/payout_share settlement/payouts/card_scheme
-- Posts the difference between what has arrived of a payout for token payments and what is posted of it. So a later part posts
-- its own amount, and an undone match posts the reverse. The caller has locked the row of tekil.clearing_payout.
create or replace function tekil.clear_payout(held tekil.clearing_payout, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    payout constant tekil.payout := (select p from tekil.payout p where p.payout_id = held.payout_id);
    difference bigint;
begin
    if (select k.funds <> 'token' from tekil.provider v join tekil.provider_kind k using (kind) where v.provider_id = payout.provider_id)
       and not tekil.is_withdrawal(payout) then
        update tekil.clearing_line c set payout_id = payout.payout_id
         where c.payout_id is null and c.currency = payout.currency and c.line_id = any (array(
               select x.line_id from tekil.clearing_line x where x.provider_id = payout.provider_id and x.reference = any (payout.names)
               union all
               select x.line_id from tekil.payout_line x where x.provider_id = payout.provider_id and x.reference = any (payout.names)
               union all
               select x.line_id from tekil.clearing_line x join tekil.settlement_line l on l.line_id = x.line_id
                where x.file_id = any (payout.file_id || array(select h.file_id from tekil.payout_change h where h.payout_id = payout.payout_id))
                  and x.reference is null
                  and l.other_refs ->> 'acquirerMerchant' is not distinct from payout.merchant_no
                  and (payout.line_id is not null or l.value_date = payout.pays_on)
                  and coalesce(payout.card_scheme = tekil.card_scheme(l.other_refs ->> 'cardBin'), payout.card_scheme is null)));
    end if;
    difference := tekil.payout_share(payout) - held.posted_minor;
    if difference <> 0 then
        perform tekil.post_clearing('payout', 'bank', payout.provider_id,
            array[tekil.clearing_id('payout', payout.payout_id || ' ' || held.postings + 1)], '{null}', array[difference],
            array[payout.currency], posted_by);
    end if;
    update tekil.clearing_payout c
       set is_due = false, posted_minor = c.posted_minor + difference, postings = c.postings + (difference <> 0)::int,
           claimed_minor = (select coalesce(sum(x.net_minor), 0) from tekil.clearing_line x where x.payout_id = held.payout_id)
     where c.payout_id = held.payout_id;
end
$$;
revoke all on function tekil.clear_payout(tekil.clearing_payout, text) from public;
