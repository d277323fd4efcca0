-- Proposes payments for charges that no reference ties to one: of the same provider and money, and within a day. They are
-- payments whose charge nobody has seen, Unknown ones and such as complete reports lack. Only the money of these charges' lines and of these
-- payments is looked at. Where more than twenty have the same money it tells nothing.
create or replace function tekil.propose_payments(line_ids bigint[], payment_ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    strange constant bigint[] := array(
        select l.line_id
          from (select l.provider_id, l.currency, l.amount_minor from tekil.settlement_line l where l.line_id = any (line_ids)
                union
                select p.provider_id, p.currency, coalesce(p.captured_minor, p.amount_minor)
                  from tekil.payment p where p.operation_id = any (payment_ids)) m
         cross join lateral (select * from tekil.settlement_line x
                              where x.provider_id = m.provider_id and x.currency = m.currency and x.amount_minor = m.amount_minor
                                and x.payment_id is null and x.kind = 'sale' offset 0) l
          join tekil.reconciliation_case c on c.kind = 'unexpected_charge' and c.state = 'open' and c.line_id = l.line_id
                and c.subject = case l.occurrence when 1 then l.line_key else md5(l.line_key || ' ' || l.occurrence)::uuid end);
begin
    if cardinality(strange) = 0 then
        return;
    end if;
    with charges as materialized (
        select c.case_id, l.line_id, l.provider_id, l.currency, l.amount_minor, l.event_at,
               count(*) over (partition by l.provider_id, l.currency, l.amount_minor) as equals
          from tekil.settlement_line l
          join tekil.reconciliation_case c on c.kind = 'unexpected_charge' and c.state = 'open' and c.line_id = l.line_id
         where l.line_id = any (strange)),
    unseen as materialized (
        select p.operation_id, p.provider_id, p.currency, m.amount_minor, p.created_at,
               count(*) over (partition by p.provider_id, p.currency, m.amount_minor) as equals
          from (select r.operation_id from tekil.idempotency_record r where r.status = 'Unknown' and r.kind = 'payment'
                union select c.operation_id from tekil.reconciliation_case c where c.kind = 'missing_charge' and c.state = 'open') i
          join tekil.payment p on p.operation_id = i.operation_id
          cross join lateral (select coalesce(p.captured_minor, p.amount_minor) as amount_minor) m
         where (p.provider_id, p.currency, m.amount_minor) in (select c.provider_id, c.currency, c.amount_minor from charges c)
           and (select min(x.part) from tekil.settlement_match x where x.leg_id = p.operation_id) is null)
    insert into tekil.settlement_proposal (rule, line_id, case_id, payment_id, at)
    select 'R13', s.line_id, s.case_id, u.operation_id, clock_timestamp()
      from charges s
      join unseen u on (u.provider_id, u.currency, u.amount_minor) = (s.provider_id, s.currency, s.amount_minor)
     where greatest(s.equals, u.equals) <= 20
       and (s.event_at is null or s.event_at between u.created_at - interval '1 day' and u.created_at + interval '1 day')
     order by s.line_id, u.operation_id
    on conflict do nothing;
end
$$;
revoke all on function tekil.propose_payments(bigint[], uuid[]) from public;
grant execute on function tekil.propose_payments(bigint[], uuid[]) to tekil_engine;
