-- needs: people/uuid_of
-- Ties those of these lines that are about a withdrawal to it: by its id, by the provider's reference or, without an id, by the
-- merchant's reference and the amount. Each gets a consequence, and so does a withdrawal line that names none.
-- A line that was already cleared as something else is cleared again.
create or replace function tekil.name_withdrawals(line_ids bigint[]) returns void
    language sql security definer strict -- null for no ids saves planning it
    set search_path = pg_catalog
as $$
    with found as materialized (
        select l.line_id, l.file_id, l.kind, coalesce(
                   (select w.withdrawal_id from tekil.withdrawal w
                     where w.withdrawal_id = tekil.uuid_of(l.operation_ref) and w.provider_id = l.provider_id),
                   (select (array_agg(w.withdrawal_id))[1] from tekil.withdrawal w
                     where w.provider_reference = l.provider_ref and w.provider_id = l.provider_id having count(*) = 1),
                   (select (array_agg(w.withdrawal_id))[1] from tekil.withdrawal w
                     where l.kind in ('withdrawal', 'withdrawal_return') and l.operation_ref is null and w.reference = l.merchant_ref
                       and w.provider_id = l.provider_id and (w.amount_minor, w.currency) = (abs(l.amount_minor), l.currency)
                       and w.sendable_at is not null and w.decline_code is distinct from 'insufficient_funds'
                       and (w.provider_reference <> l.provider_ref) is not true having count(*) = 1)) as withdrawal_id
          from unnest(line_ids) i (line_id)
         cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
         where l.withdrawal_id is null and l.is_booked and l.amount_minor <> 0
           and (l.kind in ('withdrawal', 'withdrawal_return', 'payout') or l.provider_type = 'payout_reversal')),
    named as (
        update tekil.settlement_line l set withdrawal_id = n.withdrawal_id from found n
         where l.line_id = n.line_id and n.withdrawal_id is not null
        returning l.line_id),
    unclaimed as (
        update tekil.clearing_line c set claimed_minor = null from named n where c.line_id = n.line_id returning c.file_id),
    files as (update tekil.settlement_file f set cleared_line = 0 where f.file_id in (select u.file_id from unclaimed u)),
    payouts as (
        update tekil.clearing_payout c set is_due = true
          from named n join tekil.payout p using (line_id) where c.payout_id = p.payout_id),
    explained as (
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
          from named n where c.kind = 'unexpected_withdrawal' and c.state = 'open' and c.line_id = n.line_id)
    insert into tekil.settlement_consequence (file_id, line_id, state, next_at)
    select n.file_id, n.line_id, case f.consequences when 'held' then 'held' else 'pending' end, clock_timestamp()
      from found n join tekil.settlement_file f using (file_id)
     where n.withdrawal_id is not null or n.kind in ('withdrawal', 'withdrawal_return') order by n.line_id
$$;
revoke all on function tekil.name_withdrawals from public;
grant execute on function tekil.name_withdrawals to tekil_engine;
