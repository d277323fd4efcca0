-- Settlement data from providers' APIs.

-- name: remember
-- Notes the rows ($2) that a fetch has imported as a file ($3), and how many of them were rejected ($4).
with rejected as (
    update tekil.settlement_fetch f
       set rejected_at = clock_timestamp(),
           rejected_rows = $4::bigint + case when f.rejected_at > clock_timestamp() - interval '7 days' then f.rejected_rows else 0 end
     where f.provider_id = $1 and $4 > 0)
insert into tekil.fetched_row (provider_id, digest, file_id, fetched_at)
select distinct $1::bigint, d.digest, $3::bigint, statement_timestamp() from unnest($2::bytea[]) d (digest)
on conflict (provider_id, digest) do update set file_id = excluded.file_id, fetched_at = excluded.fetched_at

-- name: fail
-- Stores why a step failed. The retry waits for as long as the fetch has been failing, from a minute to its interval, and for the
-- provider's Retry-After ($5). The day starts again after an unexpected response, since the provider may not know the page any more.
update tekil.settlement_fetch f
   set lease = null, leased_until = null, error_cause = $3, error_detail = $4, failed_at = clock_timestamp(),
       failing_since = coalesce(f.failing_since, clock_timestamp()), page = case when $3::text = 'unexpected' then '' else f.page end,
       next_at = clock_timestamp() + greatest(least(greatest(clock_timestamp() - f.failing_since, '1 minute'), f.every, '1 hour'),
                                              $5::bigint * interval '1 second')
 where f.provider_id = $1 and f.lease = $2

-- name: open_disputes
-- The references of a provider's open disputes. If there are more than 100, passes take turns by chance.
select d.reference from tekil.dispute d where d.provider_id = $1 and d.status = 'open' and d.reference is not null order by random() limit 100

-- name: renew
-- Extends the lease ($2) of a provider's fetch. No row: it was taken over, or an operator has changed the fetch.
update tekil.settlement_fetch f set leased_until = clock_timestamp() + interval '5 minutes'
 where f.provider_id = $1 and f.lease = $2
returning f.provider_id

-- name: take
-- Leases ($1) the fetch that has been due longest. A new pass starts two days before the end of the last one, to find late rows,
-- or at an earlier day that had an undecided payment.
-- Days are counted from 1970. The lease of an engine ($2) ends with that engine, which may shut down before it can release it.
update tekil.settlement_fetch f set lease = $1, leased_by = $2, leased_until = clock_timestamp() + interval '5 minutes'
  from tekil.provider v
 where v.provider_id = f.provider_id and f.provider_id = (
           select d.provider_id from tekil.settlement_fetch d
            where d.starts_on is not null and d.next_at <= clock_timestamp()
              and ((d.leased_until > clock_timestamp()) is not true
                   or exists (select from tekil.engine_instance e where e.instance_id = d.leased_by and e.ended_at is not null))
            order by d.next_at limit 1 for no key update skip locked)
returning f.provider_id, v.name, v.kind,
          coalesce(f.refetch_from, f.next_day, tekil.next_fetch_day(f, f.starts_on)) - date '1970-01-01',
          f.starts_on - date '1970-01-01', f.page, f.refetch_from is not null, floor(extract(epoch from clock_timestamp()))::bigint

-- name: release
-- Leaves a step to the next engine.
update tekil.settlement_fetch f set lease = null, leased_until = null where f.provider_id = $1 and f.lease = $2

-- name: advance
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

-- name: new_rows
-- The places, from 0, of the digests ($2) that were not fetched before. A refetch ($3) also takes those whose file was voided or
-- has rejected rows.
select d.place - 1
  from unnest($2::bytea[]) with ordinality d (digest, place)
  left join lateral (select r.digest, r.file_id from tekil.fetched_row r where r.provider_id = $1 and r.digest = d.digest offset 0) r on true
 where r.digest is null
    or $3::boolean and (select f.state = 'imported' and f.rejected_count = 0 from tekil.settlement_file f where f.file_id = r.file_id) is not true
 order by d.place
