-- Links a provider's reports of failed payouts to their payouts, whichever came first, once both files have taken effect. A reversal row
-- without a reference fails the only payout of its amount in the 30 days before it. The payouts are matched again, which ends the wait.
create or replace function tekil.fail_payouts(provider_id bigint) returns void
    language sql
    set search_path = pg_catalog
    set jit = off
as $$
    with linked as (
        update tekil.payout_failure x set payout_id = m.payout_id
          from (select n.failure_id, (array_agg(p.payout_id))[1] as payout_id
                  from tekil.payout_failure n
                  join tekil.settlement_file f on f.file_id = n.file_id and f.consequences <> 'held'
                  left join tekil.settlement_line l on l.line_id = n.line_id
                 cross join lateral (
                     select o.* from tekil.payout o where o.names[1] = n.reference
                     union
                     select o.* from tekil.payout o
                      where o.pays_on between l.event_at::date - 30 and l.event_at::date + 3 and abs(o.amount_minor) = n.amount_minor
                        and (n.reference is null or n.reference = any (o.names))) p
                  join tekil.settlement_file h on h.file_id = p.file_id and h.consequences <> 'held'
                 where n.payout_id is null and n.provider_id = fail_payouts.provider_id
                   and p.provider_id = n.provider_id and p.currency = n.currency
                 group by n.failure_id having count(*) = 1) m
         where x.failure_id = m.failure_id
        returning x.payout_id)
    update tekil.payout p set next_at = clock_timestamp() where p.payout_id in (select l.payout_id from linked l)
$$;
revoke all on function tekil.fail_payouts(bigint) from public;
