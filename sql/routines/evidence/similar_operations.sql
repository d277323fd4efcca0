-- needs: evidence/is_near evidence/outcome_subject people/uuid_of
-- The reverse of tekil.similar_lines: up to three operations that a case's unmatched line may be, other than its suggested matches.
-- They are Unknown, or operators have resolved them as executed and they have no line yet.
create or replace function tekil.similar_operations(of_case bigint) returns setof jsonb
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    l constant tekil.settlement_line := (
        select x from tekil.reconciliation_case c join tekil.settlement_line x using (line_id)
         where c.case_id = of_case and c.state = 'open' and c.kind in ('unexpected_charge', 'unexpected_refund', 'unexpected_withdrawal')
           and x.kind in ('sale', 'refund', 'withdrawal') and not exists (select from tekil.settlement_match m where m.line_id = x.line_id));
begin
    return query
    select jsonb_build_object('source', 'similar_operation', 'supports', 'happened', 'invoice', s.name, 'status', s.status, 'page', 'record', 'recordId', s.id)
      from (select case r.kind when 'capture' then r.payment_id else r.operation_id end from tekil.idempotency_record r
             where r.status = 'Unknown' and r.provider_id = l.provider_id and r.amount_minor = abs(l.amount_minor)
            union
            select id from tekil.action_request q, tekil.uuid_of(q.object_id) id
             where q.kind in ('resolve_charged', 'resolve_refunded', 'resolve_paid') and q.state = 'executed' and q.amount_minor = abs(l.amount_minor)
               and not exists (select from tekil.settlement_match m where m.leg_id = id)
               and not exists (select from tekil.settlement_line x where x.withdrawal_id = id)) o (id)
     cross join lateral (select * from tekil.outcome_subject x where x.id = o.id offset 0) s
     where l.line_id is not null and s.provider_id = l.provider_id
       and s.currency = l.currency and s.object = replace(l.kind, 'sale', 'payment') and (l.payment_id <> s.payment_id) is not true
       and coalesce(tekil.is_near(l.event_at, s.operation, s.sent_at), s.sent_at <= (select f.imported_at from tekil.settlement_file f where f.file_id = l.file_id))
       and not exists (select from tekil.settlement_proposal p where p.line_id = l.line_id and p.payment_id = s.id)
     order by s.status <> 'Unknown', s.sent_at, s.id limit 3;
end
$$;
revoke all on function tekil.similar_operations from public;
