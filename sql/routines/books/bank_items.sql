-- The checklist's items about the bank: a day does not close as clean while a payout's deposit may be missing from it.

-- The unmatched bank lines up to `last_day` that are, or may be, a payout. A suggested one is listed until it is
-- decided. Any other may have nothing to do with Tekil, so it is listed only from `first_day` on: it has a provider's
-- bank text, or an awaited payout's reference, merchant number or amount.
create or replace function tekil.unposted_deposits(first_day date, last_day date)
    returns table (line_id bigint, proposal_id bigint, payout_id uuid, provider_id bigint, amount_minor bigint,
                   currency text, came_on date)
    language plpgsql stable rows 5
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_hashjoin = on
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    with deposit as materialized (select * from tekil.open_deposit d where d.came_on between first_day and last_day),
    awaited as materialized (
        select p.*, console.due_day(console.banking_day(p.pays_on), 3) as due_on from tekil.open_payout p
         where p.pays_on between first_day - 90 and last_day + 3 and exists (select from deposit)
           and (select f.consequences <> 'held' from tekil.settlement_file f where f.file_id = p.file_id)),
    name as materialized (
        select p.payout_id, p.currency, n.*, md5((tekil.reference_words(n.name))[1])::uuid as word
          from awaited p
         cross join lateral (select p.merchant_no, p.pays_on, p.due_on
                             union all
                             select unnest(p.names), p.pays_on - 3, p.pays_on + 90) n (name, first_on, last_on)
         where n.name is not null),
    word as materialized (
        select d.*, w.word from deposit d
         cross join lateral (select x.word from tekil.deposit_word x where x.line_id = d.line_id offset 0) w),
    fit as (
        select distinct on (f.line_id) f.line_id, f.payout_id
          from (select w.line_id, n.payout_id from word w join name n using (word, currency)
                 where w.came_on between n.first_on and n.last_on and tekil.names_in_deposit(w.line_id, array[n.name])
                union all
                select d.line_id, p.payout_id from deposit d join awaited p using (currency, amount_minor)
                 where d.came_on between p.pays_on and p.due_on) f
         where not exists (select from tekil.settlement_proposal r
                            where r.line_id = f.line_id and r.payouts is not null and f.payout_id = any (r.payouts)
                              and r.outcome = 'refused' offset 0)
         order by f.line_id, f.payout_id),
    listed (line_id, proposal_id, payout_id, provider_id) as (
        select s.line_id, s.proposal_id, s.payouts[1], null::bigint from tekil.deposit_suggestion s
         where tekil.is_open_entry(s.line_id)
        union all
        select f.line_id, null, f.payout_id, null from fit f
        union all
        select d.line_id, null, null,
               (select v.id from unnest(tekil.deposit_providers(d.line_id)) v (id)
                 order by not exists (select from awaited p where p.provider_id = v.id and p.currency = d.currency), 1
                 limit 1)
          from deposit d
         where exists (select from tekil.provider v where v.bank_text is not null))
    select distinct on (l.line_id) l.line_id, l.proposal_id, l.payout_id,
           coalesce(l.provider_id, (select p.provider_id from tekil.payout p where p.payout_id = l.payout_id)),
           d.amount_minor, d.currency::text, d.came_on
      from listed l cross join lateral (select * from tekil.deposit x where x.line_id = l.line_id offset 0) d
     where d.came_on <= last_day and (l.payout_id is not null or l.provider_id is not null)
     order by l.line_id, l.proposal_id, l.payout_id;
end
$$;

-- The payouts that may have arrived by `last_day` on a day that no statement covers, summed by the day on which they
-- were due. Any account of their currency counts until a provider's usual one is known. A late payout has its own item.
create or replace function tekil.uncovered_payouts(last_day date)
    returns table (provider_id bigint, currency text, due_on date, amount_minor numeric)
    language plpgsql stable rows 5
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    with due as materialized (
        select p.provider_id, p.currency, console.banking_day(p.pays_on) as due_on, sum(p.amount_minor) as amount_minor
          from tekil.missing_payout p
         where p.pays_on between last_day - 30 and last_day and p.due_on > last_day
         group by 1, 2, 3),
    cover as materialized (select * from tekil.statement_cover(last_day - 30) where exists (select from due))
    select d.provider_id, d.currency::text, d.due_on, d.amount_minor
      from due d
     cross join lateral (select array(select tekil.payout_accounts(d.provider_id, d.currency, d.due_on)) as usual
                         offset 0) a
     where d.due_on <= last_day
       and not exists (select from cover c
                        where c.currency = d.currency and (a.usual = '{}' or c.account = any (a.usual))
                          and c.first_on <= d.due_on and c.last_on >= d.due_on
                          and console.banking_day(c.last_on + 1) > last_day);
end
$$;
