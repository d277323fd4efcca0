-- needs: clearing/posting/post_settlement clearing/posting/missing_legs clearing/posting/posted_leg settlement/withdrawals/withdrawal_line settlement/payouts/names_in_deposit settlement/payouts/open_deposit settlement/payouts/open_debit withdrawals/withdrawn_minor
-- Posts the bank entries of these withdrawals. A debit shows that the bank account paid it, so its report's line no longer lowers the
-- provider's payouts; a credit is then its return. A credit alone is its arrival in that bank account.
create or replace function tekil.post_bank_entries(ids uuid[], posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    late tekil.withdrawal;
begin
    -- The statement may have shown the debit of a Failed withdrawal before operators booked it as paid.
    for late in select * from tekil.withdrawal w where w.withdrawal_id = any (ids) and w.status = 'Failed' loop
        continue when tekil.withdrawn_minor(late.withdrawal_id) <= 0
                   or exists (select from tekil.deposit o where o.withdrawal_id = late.withdrawal_id)
                   or exists (select from tekil.settlement_line l where l.withdrawal_id = late.withdrawal_id and l.kind = 'payout');
        update tekil.deposit d set withdrawal_id = late.withdrawal_id
         where d.line_id = (select min(e.line_id) from tekil.open_debit e
                             where (e.currency, e.amount_minor) = (late.currency, -late.amount_minor)
                               and tekil.names_in_deposit(e.line_id, array[late.withdrawal_id::text, late.provider_reference]));
    end loop;
    ids := array(select d.withdrawal_id from tekil.deposit d where d.withdrawal_id = any (ids) and d.place > 0
                 union select p.withdrawal_id from tekil.settlement_posting p where p.withdrawal_id = any (ids));
    if cardinality(ids) = 0 then
        return;
    end if;
    -- The statement may have shown the return before the provider did.
    update tekil.deposit d set withdrawal_id = w.withdrawal_id from tekil.withdrawal w
     where w.withdrawal_id = any (ids) and w.returned_at is not null
       and not exists (select from tekil.deposit o where o.withdrawal_id = w.withdrawal_id and o.amount_minor > 0)
       and d.line_id = (select min(e.line_id) from tekil.open_deposit e
                         where (e.currency, e.amount_minor) = (w.currency, w.amount_minor)
                           and tekil.names_in_deposit(e.line_id, array[w.withdrawal_id::text, w.provider_reference]));
    perform tekil.post_settlement(g.provider_id, tekil.missing_legs(g.wanted, array(select p.leg from tekil.posted_leg p where p.withdrawal_id = any (g.ids))),
                                  posted_by)
       from (select w.provider_id, array_agg(w.withdrawal_id) as ids,
                    array_agg(tekil.leg(case when d.has_debit then 'bank_entry' else 'other_payout' end,
                                        case when v.payout_merchant_id is null then 'bank' else 'merchant_bank' end,
                                        case when d.has_debit then 'clearing' else 'paid_out' end, d.amount_minor, w.currency, d.came_on, w.merchant_id,
                                        line_id => d.line_id, withdrawal_id => w.withdrawal_id)) as wanted
               from tekil.withdrawal w join tekil.provider v using (provider_id)
               left join lateral (select distinct on (x.amount_minor) x.*, min(x.amount_minor) over () < 0 as has_debit from tekil.deposit x
                                   where x.withdrawal_id = w.withdrawal_id and x.place > 0 order by x.amount_minor, x.line_id) d on true
              where w.withdrawal_id = any (ids) group by w.provider_id order by w.provider_id) g;
    update tekil.clearing_line c set added_minor = n.added_minor
      from (select l.line_id, case when row_number() over (partition by l.withdrawal_id, l.is_return order by l.line_id) = 1 and exists (
                       select from tekil.posted_leg p where p.withdrawal_id = l.withdrawal_id and p.part = 'bank_entry')
                   then -x.claimed_minor else 0 end as added_minor
              from tekil.withdrawal_line l join tekil.clearing_line x using (line_id)
             where l.withdrawal_id = any (ids) and x.claimed_minor <> 0
               and (select y.kind from tekil.settlement_line y where y.line_id = l.line_id) <> 'payout') n
     where c.line_id = n.line_id and c.added_minor <> n.added_minor;
end
$$;
revoke all on function tekil.post_bank_entries from public;
