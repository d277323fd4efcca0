-- needs: people/uuid_of
-- Those of a shared provider's judged lines that belong to another system: they name no operation, and have no open case and no booking.
create or replace function tekil.other_lines(line_ids bigint[]) returns bigint[]
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select array(
        select l.line_id from unnest(line_ids) i (line_id)
         cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
         where l.payment_id is null and l.withdrawal_id is null and l.kind not in ('fee', 'tax', 'payout', 'adjustment', 'reserve', 'conversion')
           and not exists (select from tekil.case_booking b where b.reference = l.provider_ref and b.provider_id = l.provider_id offset 0)
           and not exists (
               select from tekil.reconciliation_case c
                where c.operation_id is null
                  and c.subject in (l.line_key, md5(l.line_key || ' ' || l.occurrence)::uuid, tekil.uuid_of(l.operation_ref))
                  and (c.state = 'open' or exists (select from tekil.case_booking b where b.case_id = c.case_id)) offset 0))
$$;
revoke all on function tekil.other_lines from public;
