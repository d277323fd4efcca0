-- needs: cost/payment_cost debts/unspent_wallets ledger/effect_preview settlement/payouts/payout_standing settlement/matching/charge_lines
-- What writing a case off posts, decided from rows alone: the difference between what was written off of its payout or charge so far and
-- what is missing now. What will not come is a loss, and the provider owes that much less; what came beyond what is known is owed to
-- somebody yet unknown, as with a charge's excess. So what comes after it was written off takes its loss back. The transaction's id is made of
-- the case, so that it is written off once. Accounts are null until they exist. No row: there is nothing to write off.
create or replace function tekil.write_off_effect(case_id bigint) returns setof tekil.effect_preview
    language sql stable
    set search_path = pg_catalog
as $$
    select md5('write-off ' || c.case_id)::uuid, 'entry', (row_number() over (order by e.amount_minor, e.purpose))::smallint,
           (select a.account_id from tekil.account a
             where a.kind = 'system' and a.purpose = e.purpose and a.currency = c.currency
               and coalesce(a.provider_id, 0) = case e.purpose when 'clearing' then c.provider_id else 0 end),
           e.amount_minor, c.currency, null, jsonb_build_object('purpose', e.purpose)
      from tekil.reconciliation_case c
      join tekil.case_kind k on k.kind = c.kind and 'write_off' = any (k.ends_by)
      left join tekil.payment p on p.operation_id = c.operation_id and p.status = 'Completed'
      left join tekil.payout o on o.payout_id = c.subject
      left join tekil.payout_standing s on s.payout_id = o.payout_id
      cross join lateral (select
          case c.kind when 'missing_charge' then c.written_off_minor
                      when 'debt' then 0
                      when 'charge_found' then (select sum(m.written_off_minor)::bigint from tekil.reconciliation_case m
                                                 where m.operation_id = c.operation_id and m.kind = 'missing_charge')
                      else o.written_off_minor end as so_far,
          case c.kind when 'charge_found' then 0
                      -- A charge that a file tells after all is no loss.
                      when 'missing_charge' then case when exists (select from tekil.charge_lines(c.operation_id)) then 0
                           else (tekil.payment_cost(p)).refundable_minor end
                      when 'debt' then (select greatest(d.owed_minor - tekil.unspent_wallets(d.account_id), 0)
                                          from tekil.debt d where d.account_id = (c.facts ->> 'accountId')::bigint)
                      else s.awaited_minor end as missing) m
      cross join lateral (values ('loss', greatest(m.so_far, 0) - greatest(m.missing, 0)),
                                 ('suspense', greatest(- m.missing, 0) - greatest(- m.so_far, 0)),
                                 (case c.kind when 'debt' then 'receivable' else 'clearing' end, m.missing - m.so_far)) e (purpose, amount_minor)
     where c.case_id = write_off_effect.case_id and c.state = 'open' and e.amount_minor <> 0
$$;
revoke all on function tekil.write_off_effect(bigint) from public;
grant execute on function tekil.write_off_effect(bigint) to tekil_engine;
