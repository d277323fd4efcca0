-- needs: settlement/payouts/payout_standing settlement/payouts/payout_parts settlement/staging/unsummed_lines
-- What a settlement file's lines come to that should reach a bank account: by their payout's reference, or by merchant number, value
-- date and card scheme. A scheme whose refunds are more than its charges is netted with the others. known_id is the payout of
-- another file that has this reference: the provider has issued its file again, with more in it. What another file's payouts have already is
-- left out; that is looked for only of lines that settle nothing, which are few.
-- A line without a net amount counts with its gross amount less its fee.
-- The total is the exact sum, rounded once; remainder is the rest, in hundred-millionths of a minor unit.
create or replace function tekil.payout_sums(file_id bigint)
    returns table (reference text, merchant_no text, card_scheme text, currency text, pays_on date, total_minor bigint, remainder int, known_id uuid)
    language sql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    select t.payout, t.merchant_no, t.scheme, t.currency, t.pays_on, round(t.total)::bigint, ((t.total - round(t.total)) * 1e8)::int,
           (select o.payout_id
              from tekil.payout o join tekil.settlement_file h on h.file_id = o.file_id
             where o.names[1] = t.payout and o.provider_id = t.provider_id and o.currency = t.currency and o.file_id <> payout_sums.file_id
               and h.consequences <> 'held' and coalesce(o.merchant_no = t.merchant_no, true)
               and o.pays_on between t.pays_on - 30 and t.pays_on + 30
             order by abs(o.pays_on - t.pays_on), o.payout_id limit 1)
      from (select g.provider_id, g.payout, g.merchant_no, g.scheme, g.currency, max(g.pays_on) as pays_on, sum(g.total) as total
              from (select s.provider_id, s.payout, s.merchant_no, s.currency, s.pays_on, s.total, s.is_told,
                           case when s.payout is null then s.pays_on end as day,
                           case when s.payout is null and min(s.total) over (partition by s.payout, s.merchant_no, s.currency, s.pays_on) > 0
                                then s.scheme end as scheme
                      from (select p.provider_id, p.payout, p.merchant_no, p.scheme, p.currency, p.pays_on, sum(p.total) as total,
                                   bool_and(p.is_told) as is_told
                              from (select * from tekil.payout_parts(payout_sums.file_id, tekil.unsummed_lines(payout_sums.file_id))
                                    union all
                                    select r.* from tekil.settlement_slice c
                                     cross join lateral jsonb_to_recordset(c.payout_parts) r (provider_id bigint, payout text, merchant_no text,
                                                            scheme text, currency text, pays_on date, total numeric, is_told boolean)
                                     where c.file_id = payout_sums.file_id) p
                             group by 1, 2, 3, 4, 5, 6) s) g
             group by g.provider_id, g.payout, g.merchant_no, g.scheme, g.currency, g.day
            having bool_and(g.is_told) and sum(g.total) <> 0 and max(g.pays_on) is not null) t
$$;
revoke all on function tekil.payout_sums(bigint) from public;
grant execute on function tekil.payout_sums(bigint) to tekil_engine;
