-- What a payout posts, once it is paid and once it arrives.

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
    posted constant tekil.settlement_leg[] := array(select p.leg from tekil.posted_leg p
                                                     where p.payout_id = held.payout_id and p.part <> 'written_off_payout');
    -- Write-offs have changed the merchant's payout by this much, each on its own day.
    written_off constant bigint := (select coalesce(sum(p.amount_minor), 0) from tekil.posted_leg p
                                     where p.payout_id = held.payout_id and p.part = 'written_off_payout');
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
    perform tekil.claim_groups(payout) where not is_withdrawal;
    select coalesce(sum(g.net_minor), 0),
           case when paid <> 0 and sum(g.fraction_lines) > 0 and (held.is_whole or not file.has_account_payments)
                then round((sum(g.fraction) + payout.remainder) * 1e-8) end
      into held.claimed_minor, held.rounding_minor from tekil.clearing_group g where g.payout_id = held.payout_id;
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
                select 'merchant_payout', 'collection', paid + held.rounding_minor - held.foreign_minor - written_off, payout.pays_on
                 where held.merchant_id is not null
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

-- What has arrived of a payout, by the bank's date. A deposit of several payouts, in several entries, has the date of the last.
create or replace function tekil.arrival_days(payout uuid) returns table (day date, amount_minor bigint)
    language sql stable rows 1
    set search_path = pg_catalog
as $$
    select d.came_on, sum(case when d.total_minor = a.arrived_minor then d.amount_minor when d.is_last then a.arrived_minor else 0 end)::bigint
      from tekil.payout_arrival a
     cross join lateral (select e.came_on, e.amount_minor, sum(e.amount_minor) over () as total_minor,
                                row_number() over (order by e.came_on desc) = 1 as is_last
                           from tekil.deposit_arrival x join tekil.deposit e using (line_id) where x.arrival_id = a.arrival_id) d
     where a.payout_id = payout group by d.came_on
$$;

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

-- How much of the money that arrived for a payout came from token payments. Where the payout also has payments from accounts,
-- the token payments bear a shortfall or a surplus, because its write-off posts against the clearing account too.
create or replace function tekil.payout_share(payout tekil.payout) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select case when coalesce(a.arrived_minor, 0) = 0 or tekil.is_withdrawal(payout) then 0
                when k.funds = 'token' or (select c.is_whole from tekil.clearing_payout c where c.payout_id = (payout).payout_id) then a.arrived_minor
                when t.net_minor > 0 and a.arrived_minor > 0 then greatest(0, a.arrived_minor - greatest((payout).amount_minor - t.net_minor, 0))
                else coalesce(t.net_minor, 0) end::bigint
      from tekil.provider v
      join tekil.provider_kind k on k.kind = v.kind
     cross join (select sum(x.arrived_minor) as arrived_minor from tekil.payout_arrival x where x.payout_id = (payout).payout_id) a
     cross join (select sum(g.net_minor) as net_minor from tekil.clearing_group g where g.payout_id = (payout).payout_id) t
     where v.provider_id = (payout).provider_id
$$;
grant execute on function tekil.payout_share(tekil.payout) to tekil_engine;

-- Whether a provider's payouts leave clearing whole, because none of its reports lists a payment from an account.
create or replace function tekil.pays_only_tokens(provider bigint) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select v.kind <> 'generic' or tekil.uses_clearing(provider) and not exists (
               select from tekil.settlement_file f
                where f.provider_id = provider and f.state = 'imported' and f.kind <> 'statement' and f.consequences <> 'held'
                  and f.has_account_payments is not false)
      from tekil.provider v where v.provider_id = provider
$$;

-- Has a merchant's payouts from this day on divided again, because money that is not the merchant's has changed.
create or replace function tekil.queue_foreign_shares(provider bigint, since date) returns void
    language sql strict
    set search_path = pg_catalog
as $$
    update tekil.clearing_payout c set is_due = true from tekil.payout p
     where p.provider_id = provider and p.pays_on >= since and c.payout_id = p.payout_id and c.merchant_id is not null and not c.is_due
$$;

-- A payout to a merchant lowers its balance once the provider reports it. Queues those that this file may have added or changed.
create or replace function tekil.queue_merchant_payouts(provider bigint, file bigint) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.clearing_payout (payout_id)
    select p.payout_id
      from tekil.payout p join tekil.provider v using (provider_id) join tekil.settlement_file f using (file_id)
      left join tekil.clearing_payout c using (payout_id)
     where p.provider_id = provider and coalesce(c.merchant_id, v.payout_merchant_id) is not null and f.consequences <> 'held'
       and (p.file_id = file or p.next_at is not null and (c.merchant_id is null or p.pays_on > current_date - 30)
            or exists (select from tekil.payout_change h where h.payout_id = p.payout_id and h.file_id = file))
     order by p.payout_id
    on conflict (payout_id) do update set is_due = true
$$;
