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
revoke all on function tekil.verify_single_effect() from public;
grant execute on function tekil.verify_single_effect() to tekil_engine;
