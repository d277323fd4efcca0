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
