-- needs: settlement/payouts/applied_trace settlement/payouts/payout_standing
-- Payouts for which a bank entry is awaited, with its amount: a deposit, or below zero a debit. is_rest: a part has come.
create or replace view tekil.awaited_payout as
    select p.payout_id, p.provider_id, p.file_id, p.line_id,
           p.names || array(select distinct t.trace from tekil.applied_trace t
                             where t.provider_id = p.provider_id and t.reference = any (p.names)) as names,
           p.merchant_no, p.card_scheme, s.awaited_minor as amount_minor,
           p.currency, p.pays_on, s.parts > 0 as is_rest
      from tekil.payout p join tekil.payout_standing s on s.payout_id = p.payout_id
     where p.next_at is not null and (s.awaited_minor > 0 or s.awaits_debit);
revoke all on tekil.awaited_payout from public;
grant select on tekil.awaited_payout to tekil_engine;
