-- Moves the cursor past a step whose imports have committed: to page $4 of its day ($3), or without a page to the next day.
-- A pass ends with today ($5). Fetched rows are kept for longer than any pass looks back.
-- The day is undecided if the step left out a pending payment ($6), or a hold ($7) that has neither failed nor been settled.
with forgotten as (
    delete from tekil.fetched_row r
     where r.provider_id = $1 and r.digest = any (array(
               select o.digest from tekil.fetched_row o
                where o.provider_id = $1 and o.fetched_at < statement_timestamp() - interval '35 days' order by o.fetched_at limit 20000))),
step as (
    select $3::date + ($4::text = '')::int as next_day, f.refetch_from is not null as is_refetch,
           f.refetch_from is null and $4 = '' and $5::boolean as ends_pass,
           $3 > current_date - 30 and ($6::boolean or f.page <> '' and $3 = any (f.undecided_days) or exists (
               select from tekil.payment p
                where p.operation_id = any ($7::uuid[]) and p.status <> 'Failed'
                  and not exists (select from tekil.settlement_match m where m.leg_id = p.operation_id))) as is_undecided
      from tekil.settlement_fetch f where f.provider_id = $1)
update tekil.settlement_fetch f
   set lease = null, leased_until = null, failing_since = null, page = $4,
       refetch_from = case when s.next_day <= f.refetch_to then s.next_day end,
       refetch_to = case when s.next_day <= f.refetch_to then f.refetch_to end,
       next_day = case when s.is_refetch then f.next_day when $4 <> '' then $3 when not s.ends_pass then tekil.next_fetch_day(f, s.next_day) end,
       undecided_days = array_remove(f.undecided_days, $3) || case when s.is_undecided then array[$3] end,
       fetched_through = case when s.ends_pass then $3 else f.fetched_through end,
       succeeded_at = case when s.ends_pass then clock_timestamp() else f.succeeded_at end,
       next_at = clock_timestamp() + case when s.ends_pass then f.every else '0' end
  from step s
 where f.provider_id = $1 and f.lease = $2
