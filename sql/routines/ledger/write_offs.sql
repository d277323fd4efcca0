-- What a write-off posts: the difference between what is missing of a payout, charge or debt now, and what was written
-- off of it so far. So the same action reverses a write-off when the money arrives late.
--
-- The owner of a payout bears its shortfall. The operator bears a missing charge or a debt as a loss. A surplus goes to
-- suspense.

-- The entries of a case's write-off, under an id made from the case, so that it is posted once. Accounts are null until
-- they exist. No row: there is nothing to write off.
create or replace function tekil.write_off_effect(case_id bigint) returns setof tekil.effect_preview
    language sql stable
    set search_path = pg_catalog
as $$
    select md5('write-off ' || c.case_id)::uuid, 'entry',
           (row_number() over (order by e.amount_minor, e.purpose))::smallint,
           coalesce(e.account_id, (
               select a.account_id from tekil.account a
                where a.kind = 'system' and a.purpose = e.purpose and a.currency = c.currency
                  and coalesce(a.provider_id, 0) = case e.purpose when 'clearing' then c.provider_id else 0 end)),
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
                     -- A charge that a file lists after all is no loss.
                     when 'missing_charge' then
                         case when exists (select from tekil.charge_lines(c.operation_id)) then 0
                              else (tekil.payment_cost(p)).refundable_minor end
                     when 'debt' then (select greatest(d.owed_minor - tekil.unspent_wallets(d.account_id), 0)
                                         from tekil.debt d where d.account_id = (c.facts ->> 'accountId')::bigint)
                     else s.awaited_minor end as missing) m
     cross join lateral (
         select x.purpose, x.account_id, sum(x.amount_minor)::bigint as amount_minor
           from (select 'loss', null::bigint, greatest(m.so_far, 0) - greatest(m.missing, 0) where o.payout_id is null
                 union all
                 select * from tekil.shortfall_bearers(o, greatest(m.missing, 0), s.parts > 0)
                  where o.payout_id is not null
                 union all
                 select 'suspense', null, greatest(-m.missing, 0) - greatest(-m.so_far, 0)
                 union all
                 select case c.kind when 'debt' then 'receivable' else 'clearing' end, null, m.missing - m.so_far
                ) x (purpose, account_id, amount_minor)
          group by x.purpose, x.account_id) e
     where c.case_id = write_off_effect.case_id and c.state = 'open' and e.amount_minor <> 0
$$;
grant execute on function tekil.write_off_effect(bigint) to tekil_engine;

-- The entries, with credits positive, that make a payout's written-off shortfall `missing_minor`. The merchant bears it
-- if it receives the payout. For the operator, a short deposit is the bank's fee, and no deposit at all is a loss.
-- Money that arrives late returns to those who bore it. Suspense replaces a closed account.
create or replace function tekil.shortfall_bearers(payout tekil.payout, missing_minor bigint, has_arrived boolean)
    returns table (purpose text, account_id bigint, amount_minor bigint)
    language plpgsql stable security definer rows 1
    set search_path = pg_catalog
as $$
declare
    merchant constant bigint := tekil.payout_merchant(payout.payout_id);
    collection constant tekil.account := (select a from tekil.account a
                                           where a.collection_of = merchant and a.currency = payout.currency);
    returned_minor bigint := greatest(payout.written_off_minor, 0) - missing_minor;
begin
    if returned_minor > 0 then
        for purpose, amount_minor in
            select a.purpose, -sum(e.amount_minor)
              from tekil.reconciliation_case c
              join tekil.ledger_entry e on e.transaction_id = md5('write-off ' || c.case_id)::uuid
              join tekil.account a on a.account_id = e.account_id
             where c.subject = payout.payout_id and c.operation_id is null and a.purpose in ('loss', 'fees')
               and not exists (select from tekil.voided_posting v where v.transaction_id = e.transaction_id)
             group by a.purpose having sum(e.amount_minor) < 0 order by a.purpose desc
        loop
            amount_minor := least(amount_minor, returned_minor);
            returned_minor := returned_minor - amount_minor;
            return next;
        end loop;
    end if;
    purpose := case when collection.status = 'closed' then 'suspense' when merchant is not null then 'collection'
                    when has_arrived then 'fees' else 'loss' end;
    account_id := case collection.status when 'open' then collection.account_id end;
    amount_minor := returned_minor;
    return next;
end
$$;
grant execute on function tekil.shortfall_bearers to tekil_engine;

-- The merchant that receives a payout, or null for the operator. Until something is posted for the payout, its
-- provider's setting decides.
create or replace function tekil.payout_merchant(of_payout uuid) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(c.merchant_id,
                    case when coalesce(c.postings, 0) = 0 and f.is_posted_whole
                              and not exists (select from tekil.settlement_posting s where s.payout_id = of_payout)
                         then v.payout_merchant_id end)
      from tekil.payout p
      join tekil.provider v on v.provider_id = p.provider_id
      join tekil.settlement_file_all f on f.file_id = p.file_id
      left join tekil.clearing_payout c on c.payout_id = p.payout_id
     where p.payout_id = of_payout
$$;
