-- What payments say is held and given back is what their refunds are, each Completed refund is one reversal of exactly its
-- money and any other none, its reservation goes with its state, and it came there by allowed ways. A row names what does
-- not hold.
create or replace function tekil.verify_refunds() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select 'payment ' || p.operation_id, 'holds ' || p.refund_held_minor || ' and refunded ' || p.refunded_minor
               || ', its refunds say ' || coalesce(r.held, 0) || ' and ' || coalesce(r.given, 0)
      from tekil.payment p
      left join (select x.operation_id, coalesce(sum(x.amount_minor) filter (where x.status in ('Processing', 'Unknown')), 0) as held,
                        coalesce(sum(x.amount_minor) filter (where x.status = 'Completed' and x.reversed_at is null), 0) as given
                   from tekil.refund x where x.charge_reference is null group by x.operation_id) r on r.operation_id = p.operation_id
     where p.refund_held_minor <> coalesce(r.held, 0) or p.refunded_minor <> coalesce(r.given, 0)
        or r.operation_id is not null and p.status <> 'Completed'
    union all
    select 'refund ' || r.refund_id, r.status || ' with reservation ' || coalesce(b.status, 'missing')
      from tekil.refund r
      left join tekil.stored_reservation b on b.operation_id = r.refund_id and b.holder = 'refund'
     where coalesce(b.status, 'none') <> all (case when r.charge_reference is not null then array['none']
                when r.status = 'Completed' then array[case when r.case_id is null then 'Finalized' else 'none' end]
                when r.status = 'Failed' then array['Released', 'none'] else array['Active'] end)
        or b.amount_minor <> r.amount_minor or b.account_id <> r.account_id
    union all
    select 'refund ' || r.refund_id, r.status || ' with reversal entries for a different amount'
      from tekil.refund r
      left join tekil.ledger_transaction t on t.transaction_id = r.refund_id
     where (r.status = 'Completed') <> (t.transaction_id is not null)
        or t.transaction_id is not null
           and (t.kind <> case when r.charge_reference is null then 'reversal' else 'adjustment' end or t.reversal_of <> r.operation_id
                or (select count(*) filter (where e.account_id = r.account_id and e.amount_minor = -r.amount_minor
                                               or (e.account_id <> r.account_id or r.case_id is not null) and e.amount_minor = r.amount_minor) * 10
                           + count(*) from tekil.ledger_entry e where e.transaction_id = r.refund_id) <> 22)
    union all
    select 'reversal ' || t.transaction_id, 'belongs to no refund'
      from tekil.ledger_transaction t
     where t.kind = 'reversal' and not exists (select from tekil.refund r where r.refund_id = t.transaction_id)
    union all
    select 'refund ' || r.refund_id, 'is ' || r.status || ', its history ends ' || coalesce(h.last_status, 'nowhere')
      from tekil.refund r
      left join lateral (select c.to_status as last_status from tekil.refund_state_change c
                          where c.refund_id = r.refund_id order by c.version desc limit 1) h on true
     where coalesce(h.last_status, 'Processing') <> r.status
    union all
    select 'refund ' || r.refund_id, 'is Unknown by ' || r.unknown_reason || ' without a case'
      from tekil.refund r
      join (values ('amount_mismatch', 'refund_mismatch'), ('posting_failed', 'cannot_post')) as w (reason, kind)
        on w.reason = r.unknown_reason
     where r.status = 'Unknown'
       and not exists (select from tekil.reconciliation_case c where c.operation_id = r.operation_id and c.kind = w.kind)
$$;
revoke all on function tekil.verify_refunds() from public;
grant execute on function tekil.verify_refunds() to tekil_engine;
