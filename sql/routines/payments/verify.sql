-- Checks that each operation had one financial effect, and reached its state by allowed transitions.

-- One operation has one financial effect: a Completed payment exactly its charge (or people's
-- resolution in its place), any other none. A row names what does not hold.
create or replace function tekil.verify_single_effect() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select 'payment ' || p.operation_id, p.status || ' with ' || count(t.transaction_id) || ' charges'
      from tekil.payment p
      left join tekil.ledger_transaction t on t.operation_id = p.operation_id and t.kind in ('charge', 'resolution')
     group by p.operation_id
    having count(t.transaction_id) <> case p.status when 'Completed' then 1 else 0 end
    union all
    select 'payment ' || p.operation_id, 'its entries are not those of its charge'
      from tekil.payment p
      join tekil.ledger_transaction t on t.transaction_id = p.operation_id
     where p.status = 'Completed'
       and (select count(*) filter (where e.account_id = p.account_id and e.amount_minor = -e.taken
                                       or e.amount_minor = e.taken and (e.account_id = p.collection_account_id or exists (
                                          select from tekil.account s where s.account_id = e.account_id and s.purpose = 'suspense')))
                   * 10 + count(*)
              from (select x.account_id, x.amount_minor, case when x.line <= 2 then least(p.captured_minor, p.amount_minor)
                                                              when x.line >= 5 then p.captured_minor - p.amount_minor end as taken
                      from tekil.ledger_entry x where x.transaction_id = p.operation_id) e)
           <> all (case when p.captured_minor > p.amount_minor then array[44] when t.kind = 'charge' then array[22] else array[22, 24] end)
    union all
    select 'record ' || r.operation_id, 'record is ' || r.status || ', its payment ' || coalesce(p.status, 'missing')
      from tekil.idempotency_record r left join tekil.payment p on p.operation_id = r.operation_id
     where r.kind = 'payment' and p.status is distinct from r.status and not (p.status is null and r.status = 'Processing')
    union all
    select 'record ' || r.operation_id, 'record is ' || r.status || ', its refund ' || coalesce(f.status, 'missing')
      from tekil.idempotency_record r left join tekil.refund f on f.refund_id = r.operation_id
     where r.kind = 'refund' and f.status is distinct from r.status and not (f.status is null and r.status = 'Processing')
    union all
    select 'refund ' || f.refund_id, 'is ' || f.status || ' without a record, so no engine continues it'
      from tekil.refund f
     where f.completed_at is null and not exists (select from tekil.idempotency_record r where r.operation_id = f.refund_id)
    union all
    select s.kind || ' ' || s.operation_id, 'is ' || s.status || ', its record ' || coalesce(r.status, 'missing')
      from tekil.payment_step s left join tekil.idempotency_record r on r.operation_id = s.operation_id
     where case when r.status is null then s.completed_at is null else r.status <> s.status and r.shrunk_at is null end
    union all
    select 'payment ' || p.operation_id, 'is ' || p.status || ' at stage ' || coalesce(p.stage, 'none') || ' with ' || c.made || ' captures'
      from tekil.staged_payment s
      join tekil.payment p on p.operation_id = s.payment_id
     cross join lateral (select count(*) as made from tekil.payment_step o
                          where o.payment_id = s.payment_id and o.kind = 'capture' and o.status = 'Completed') c
     where c.made > (p.status = 'Completed')::int
        or p.status is distinct from case when p.stage = 'Completed' then p.stage when p.stage in ('Failed', 'Canceled') then 'Failed'
                                          when p.stage is not null then 'Processing' end
    union all
    select 'invoice ' || p.invoice_id, count(*) || ' payments that are not Failed'
      from tekil.payment p where p.status <> 'Failed' and not exists (select from tekil.correction c where c.object_id = p.operation_id and c.outcome = 'Failed')
     group by p.merchant_id, p.invoice_id, p.payment_type having count(*) > 1
$$;
grant execute on function tekil.verify_single_effect() to tekil_engine;

-- Every payment came to its state by allowed transitions, without a gap. A row names what does not hold.
create or replace function tekil.verify_transitions() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select 'payment ' || p.operation_id, 'is ' || coalesce(p.stage, p.status) || ', its history ends ' || coalesce(h.last_status, 'nowhere')
      from tekil.payment p
      left join lateral (select c.to_status as last_status from tekil.payment_history c
                          where c.operation_id = p.operation_id order by c.version desc limit 1) h on true
     where coalesce(h.last_status, 'Processing') <> coalesce(p.stage, p.status)
    union all
    select 'payment ' || c.operation_id, 'moved on from ' || c.from_status || ' but was ' || c.was
      from (select x.operation_id, x.from_status,
                   lag(x.to_status, 1, 'Processing') over (partition by x.operation_id order by x.version) as was
              from tekil.payment_history x) c
     where c.from_status <> c.was
$$;
grant execute on function tekil.verify_transitions() to tekil_engine;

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
grant execute on function tekil.verify_refunds() to tekil_engine;

-- A Completed transfer has exactly its two entries, and a Failed one none. A row names a problem.
create or replace function tekil.verify_transfers() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select 'transfer ' || t.transfer_id, 'is ' || t.status || ', and its entries do not agree'
      from tekil.merchant_transfer t
     where array(select array[e.account_id, e.amount_minor] from tekil.ledger_entry e where e.transaction_id = t.transfer_id order by e.line)
           <> case t.status when 'Completed' then array[[t.from_account_id, -t.amount_minor], [t.to_account_id, t.amount_minor]] else '{}' end
$$;
grant execute on function tekil.verify_transfers to tekil_engine;

-- Each withdrawal agrees with its record, its reservation, its entries and its approval. A row names a problem.
create or replace function tekil.verify_withdrawals() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select 'withdrawal ' || w.withdrawal_id, 'is ' || w.status || ', ' || f.problem
      from tekil.withdrawal w
      left join tekil.idempotency_record r on r.operation_id = w.withdrawal_id
      left join tekil.stored_reservation b on b.operation_id = w.withdrawal_id
      left join tekil.action_request q on q.request_id = w.withdrawal_id
     cross join lateral (values
        ('its record ' || coalesce(r.status, 'missing'), case when r.status is null then w.completed_at is null else r.status <> w.status end),
        ('its reservation ' || coalesce(b.status, 'missing'),
         (b.account_id, b.amount_minor) <> (w.account_id, w.amount_minor)
         or coalesce(b.status, case w.decline_code when 'insufficient_funds' then 'Released' end) is distinct from
            case w.status when 'Completed' then 'Finalized' when 'Failed' then 'Released' else 'Active' end),
        ('and its entries do not agree',
         array(select e.amount_minor from tekil.ledger_entry e where e.transaction_id = w.withdrawal_id and e.account_id = w.account_id)
         <> case w.status when 'Completed' then array[-w.amount_minor] else '{}' end),
        ('and its return is not posted exactly once',
         not exists (select from tekil.withdrawal_posting p join tekil.ledger_transaction t using (transaction_id)
                      where p.withdrawal_id = w.withdrawal_id and t.kind = 'adjustment')
         and tekil.withdrawn_minor(w.withdrawal_id) <> case when w.status = 'Completed' and w.returned_at is null then w.amount_minor else 0 end),
        ('its request ' || coalesce(q.state, 'missing'),
         case w.approval when 'pending' then (q.state in ('pending', 'approved')) is not true
                         when 'approved' then (q.state in ('executing', 'unknown', 'executed', 'failed')) is not true end),
        ('and was sent without approval',
         w.sendable_at is null and exists (select from tekil.stored_attempt a where a.operation_id = w.withdrawal_id and a.start_event is not null))
           ) f (problem, holds)
     where f.holds
$$;
grant execute on function tekil.verify_withdrawals to tekil_engine;
