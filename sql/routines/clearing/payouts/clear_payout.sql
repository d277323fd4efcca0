-- needs: clearing/payouts/queue_foreign_shares clearing/clearing_id clearing/posting/post_settlement clearing/posting/missing_legs clearing/payouts/payout_share clearing/payouts/assign_lines clearing/payouts/arrival_days clearing/payouts/foreign_share clearing/payouts/pays_only_tokens settlement/payouts/payout_standing
-- Posts the difference between a payout's state and what is posted of it. So a later part posts its own amount, and an undone match
-- posts the reverse. The caller has locked the row of tekil.clearing_payout.
create or replace function tekil.clear_payout(held tekil.clearing_payout, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    payout constant tekil.payout := (select p from tekil.payout p where p.payout_id = held.payout_id);
    file constant tekil.settlement_file := (select f from tekil.settlement_file f where f.file_id = payout.file_id);
    standing constant tekil.payout_standing := (select s from tekil.payout_standing s where s.payout_id = held.payout_id);
    posted constant tekil.settlement_leg[] := array(select p.leg from tekil.posted_leg p where p.payout_id = held.payout_id);
    -- An earlier release posted this much, without legs.
    earlier_minor constant bigint := held.posted_minor - (select coalesce(sum(p.amount_minor), 0) from unnest(posted) p where p.part = 'payout');
    is_withdrawal constant boolean := tekil.is_withdrawal(payout);
    arrived constant bigint := coalesce(standing.arrived_minor, 0);
    paid constant bigint := case when is_withdrawal then 0 when standing.has_failed then arrived
                                 else payout.amount_minor - greatest(payout.written_off_minor, 0) end;
    last_day constant date := (select coalesce(max(d.day), payout.pays_on) from tekil.arrival_days(held.payout_id) d);
    earlier_foreign constant bigint := held.foreign_minor;
    bank text;
    legs tekil.settlement_leg[];
begin
    if held.postings = 0 and cardinality(posted) = 0 and (file.is_posted_whole or arrived = 0) then
        held.merchant_id := (select v.payout_merchant_id from tekil.provider v where v.provider_id = payout.provider_id);
    end if;
    bank := case when held.merchant_id is null then 'bank' else 'merchant_bank' end;
    held.is_whole := held.is_whole or tekil.pays_only_tokens(payout.provider_id);
    update tekil.clearing_payout c set is_whole = held.is_whole where c.payout_id = held.payout_id and c.is_whole <> held.is_whole;
    perform tekil.assign_lines(payout)
      where not is_withdrawal and (not held.is_whole or exists (select from tekil.clearing_file f where f.provider_id = payout.provider_id and f.has_fractions));
    select coalesce(sum(c.net_minor), 0),
           case when paid <> 0 and (held.is_whole or not file.has_account_payments) then round((sum(c.fraction) + payout.remainder) * 1e-8) end
      into held.claimed_minor, held.rounding_minor from tekil.clearing_line c where c.payout_id = held.payout_id;
    -- Rounded lines do not add up to their payout, so they cannot give its share.
    update tekil.clearing_payout c set is_whole = true where c.payout_id = held.payout_id and held.rounding_minor is not null;
    held.rounding_minor := coalesce(held.rounding_minor, 0);
    held.posted_minor := tekil.payout_share(payout);
    held.foreign_minor := case when held.merchant_id is null or paid = 0 then 0 else tekil.foreign_share(payout, paid) end;
    perform tekil.queue_foreign_shares(payout.provider_id, payout.pays_on) where held.foreign_minor <> earlier_foreign;

    legs := tekil.missing_legs(array(
        select tekil.leg(w.part, w.debit, w.credit, w.amount_minor, payout.currency, w.day, held.merchant_id, payout_id => held.payout_id,
                         reference => coalesce(payout.names[1], payout.merchant_no, held.payout_id::text))
          from (select case when held.posted_minor = 0 then 'other_payout' else 'payout' end, bank, d.amount_minor, d.day
                  from tekil.arrival_days(held.payout_id) d where file.is_posted_whole
                union all
                select 'payout', bank, held.posted_minor - earlier_minor, last_day where not file.is_posted_whole
                union all
                select s.part, bank, s.sign * (arrived - held.posted_minor), last_day from (values ('payout', -1), ('other_payout', 1)) s (part, sign)
                 where file.is_posted_whole and held.posted_minor <> 0
                union all
                select 'payout', bank, -earlier_minor, last_day where file.is_posted_whole
                union all
                select 'rounding', 'exchange', held.rounding_minor, payout.pays_on
                union all
                select 'merchant_payout', 'collection', paid + held.rounding_minor - held.foreign_minor, payout.pays_on where held.merchant_id is not null
               ) x (part, debit, amount_minor, day)
         cross join lateral (select x.*, case when x.part in ('payout', 'rounding') then 'clearing'
                                              when x.part = 'merchant_payout' or is_withdrawal then 'paid_out' else 'account_settlement' end as credit) w),
        posted);
    for i in 1 .. cardinality(legs) loop
        continue when (legs[i]).part <> 'payout';
        held.postings := held.postings + 1;
        legs[i].transaction_id := tekil.clearing_id('payout', held.payout_id || ' ' || held.postings);
    end loop;
    update tekil.clearing_payout c
       set is_due = false, posted_minor = held.posted_minor, postings = held.postings, claimed_minor = held.claimed_minor,
           merchant_id = held.merchant_id, rounding_minor = held.rounding_minor, foreign_minor = held.foreign_minor
     where c.payout_id = held.payout_id;
    perform tekil.post_settlement(payout.provider_id, legs, posted_by);
end
$$;
revoke all on function tekil.clear_payout from public;
