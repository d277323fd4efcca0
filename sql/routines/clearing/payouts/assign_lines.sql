-- needs: settlement/payouts/card_scheme
-- Marks the clearing lines that a payout pays, as far as the reports show it.
create or replace function tekil.assign_lines(payout tekil.payout) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
begin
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
end
$$;
revoke all on function tekil.assign_lines from public;
