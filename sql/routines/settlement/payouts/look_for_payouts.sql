-- Lets payouts be looked for at once that a bank's statement may tell of, since it has just come or been released: those of
-- its days and of the three months before.
create or replace function tekil.look_for_payouts(file_id bigint) returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.payout p set next_at = clock_timestamp()
      from (select o.payout_id
              from (select min(d.came_on) as first_on, max(d.came_on) as last_on
                      from tekil.deposit d where d.file_id = look_for_payouts.file_id) t
              join tekil.payout o on o.pays_on between t.first_on - 90 and t.last_on
             where o.next_at is not null -- even if already due: see README.md
                -- The statement may have the commission that explains the excess.
                or o.payout_id in (select c.subject from tekil.reconciliation_case c where c.kind = 'payout_over' and c.state = 'open')
             order by o.payout_id for no key update of o) o
     where p.payout_id = o.payout_id
$$;
revoke all on function tekil.look_for_payouts(bigint) from public;
grant execute on function tekil.look_for_payouts(bigint) to tekil_engine;
