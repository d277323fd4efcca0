-- The values that a dry run compares. It finds the records that its own transaction has written and observes them,
-- rolls back, and observes the same records again.

-- One value of a record. `name` is the invoice or reference, the kind of a case, the merchant of an event, or the
-- holder of an account. Only money has a currency.
create type tekil.observation as (object text, id text, name text, field text, value text, currency text);

-- The values that differ, as a JSON array of object, id, name, field, currency, before and after. A new record has no
-- `before`, and its id is not the one that it will get.
create or replace function tekil.changes_between(before tekil.observation[], after tekil.observation[]) returns jsonb
    language sql immutable
    set search_path = pg_catalog
as $$
    select coalesce(jsonb_agg(jsonb_strip_nulls(jsonb_build_object(
               'object', a.object, 'id', a.id, 'name', a.name, 'field', a.field, 'currency', a.currency,
               'before', b.value, 'after', a.value))
               order by array_position('{payment,refund,withdrawal,dispute,reservation,hold,invoice,case}', a.object),
                        a.ordinality), '[]')
      from unnest(after) with ordinality a left join unnest(before) b using (object, id, field)
     where a.value is distinct from b.value
$$;

-- The values of these payments and withdrawals, of what belongs to them, and of these cases.
create or replace function tekil.observe(operations uuid[], cases bigint[]) returns tekil.observation[]
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return array(
        with records as materialized (
            select r.kind, r.record_id, r.reference, r.shown_status, r.amount_minor, r.currency from console.record r
             where r.kind in ('payment', 'refund', 'dispute') and r.payment_id = any (operations)
            union all
            select r.kind, r.record_id, r.reference, r.shown_status, r.amount_minor, r.currency from console.record r
             where r.kind = 'withdrawal' and r.record_id = any (operations))
        select tekil.observation(r.kind, r.record_id::text, r.reference, v.field, v.value, v.currency)
          from records r,
               lateral (values ('status', r.shown_status, null), ('amount', r.amount_minor::text, r.currency))
                   v (field, value, currency)
        union all
        select tekil.observation('payment', p.operation_id::text, p.invoice_id, v.field, v.minor::text, p.currency)
          from tekil.payment p,
               lateral (values ('refunded', p.refunded_minor), ('chargedBack', p.charged_back_minor)) v (field, minor)
         where p.operation_id = any (operations)
        union all
        select tekil.observation('invoice', p.operation_id::text, p.invoice_id, 'status',
                   case when exists (select from tekil.business_identity b
                                      where b.merchant_id = p.merchant_id and b.invoice_id = p.invoice_id collate "C"
                                        and b.payment_type = p.payment_type collate "C")
                        then 'blocked' else 'payable' end)
          from tekil.payment p where p.operation_id = any (operations)
        union all
        select tekil.observation('reservation', r.operation_id::text, null, 'status', r.status)
          from tekil.balance_reservation r where r.operation_id = any (array(select x.record_id from records x))
        union all
        select tekil.observation(v.object, c.case_id::text, c.kind, v.field, v.value, v.currency)
          from tekil.reconciliation_case c,
               lateral (values ('case', 'status', case when c.is_refund_due then 'refund_due' else c.state end, null),
                               ('case', 'amount', c.at_risk_minor::text, c.currency),
                               ('hold', 'amount', (select coalesce(sum(h.held_minor), 0)::text from tekil.case_hold h
                                                    where h.case_id = c.case_id), c.currency))
                   v (object, field, value, currency)
         where c.case_id = any (cases));
end
$$;

-- Whether this transaction wrote the visible row that has this xmin: nobody else's uncommitted row is visible.
create or replace function tekil.is_own_row(xmin xid) returns boolean
    language sql
    return case when age(pg_current_xact_id()::xid)::bigint - age(xmin) between 0 and 1000000
                then pg_xact_status((pg_current_xact_id()::text::bigint + age(pg_current_xact_id()::xid)
                                     - age(xmin))::text::xid8) = 'in progress'
                else false end;

-- The cases that this transaction has opened or changed, or whose held money it has changed. `pending` are those that
-- were open, or waited for a refund, before.
create or replace function tekil.own_cases(pending bigint[]) returns bigint[]
    language sql
    set search_path = pg_catalog
as $$
    select array(
        select c.case_id from tekil.reconciliation_case c where c.case_id = any (pending) and tekil.is_own_row(c.xmin)
        union
        select c.case_id from tekil.reconciliation_case c
         where (c.state = 'open' or c.is_refund_due) and tekil.is_own_row(c.xmin)
        union
        select h.case_id from tekil.case_hold h where tekil.is_own_row(h.xmin))
$$;

-- The entries that this transaction has posted, without those for debts, which a preview derives from balances.
create or replace function tekil.own_entries()
    returns table (operation_id uuid, account_id bigint, amount_minor bigint, currency text)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    began constant timestamptz := transaction_timestamp();
    dated constant timestamptz[] := tekil.backdated_times();
begin
    return query
    select coalesce(t.operation_id, (select w.withdrawal_id from tekil.withdrawal_posting w
                                      where w.transaction_id = t.transaction_id)),
           e.account_id, e.amount_minor, e.currency
      from (select x.* from tekil.ledger_entry x
             where (x.posted_at >= began or x.posted_at = any (dated)) and tekil.is_own_row(x.xmin) offset 0) e
      join tekil.ledger_transaction t using (transaction_id)
     where t.kind <> 'debt';
end
$$;

-- These operations, and those of these cases and of this transaction's entries.
create or replace function tekil.own_operations(operations uuid[], cases bigint[]) returns uuid[]
    language sql
    set search_path = pg_catalog
as $$
    select array(select unnest(operations)
                 union
                 select coalesce(c.operation_id, c.subject) from tekil.reconciliation_case c
                  where c.case_id = any (cases)
                 union
                 select e.operation_id from tekil.own_entries() e)
$$;

-- The events that this transaction has written about these operations. The field is `webhook` if the merchant has an
-- endpoint, and otherwise `message`.
create or replace function tekil.own_events(operations uuid[]) returns tekil.observation[]
    language sql
    set search_path = pg_catalog
as $$
    select array(
        select tekil.observation('event', m.operation_id || ' ' || m.sequence, n.name,
                   case when e.merchant_id is null then 'message' else 'webhook' end, tekil.message_type(m.kind))
          from tekil.outbox_message m
         cross join lateral (select x.merchant_id from tekil.message_owner x
                              where x.operation_id = m.operation_id limit 1) o
          join tekil.merchant n on n.merchant_id = o.merchant_id
          left join tekil.webhook_endpoint e on e.merchant_id = o.merchant_id
         where m.operation_id = any (operations) and m.kind not like '%Requested' and tekil.is_own_row(m.xmin)
         order by m.operation_id, m.sequence)
$$;

-- What this transaction has posted beyond the effect's entries, by account, with credits positive. The field is the
-- account's purpose. A system account has no id, because it may not exist yet.
create or replace function tekil.further_entries(effect jsonb) returns tekil.observation[]
    language sql
    set search_path = pg_catalog
as $$
    with entries (account_id, purpose, amount_minor, currency) as (
        select e.account_id, null, e.amount_minor, e.currency from tekil.own_entries() e
        union all
        select e."accountId", e.purpose, -e."amountMinor", e.currency
          from jsonb_to_recordset(effect -> 'entries')
               e ("accountId" bigint, purpose text, "amountMinor" bigint, currency text)),
    sums as (
        select case when a.kind <> 'system' then a.account_id end as account_id,
               case when a.kind <> 'system' then a.owner_name end as name,
               coalesce(a.purpose, e.purpose) as purpose, e.currency, sum(e.amount_minor) as minor
          from entries e left join tekil.account a on a.account_id = e.account_id group by 1, 2, 3, 4)
    select array(select tekil.observation('entry', s.account_id::text, s.name, s.purpose, s.minor::text, s.currency)
                   from sums s where s.minor <> 0 order by s.currency, s.minor, s.account_id)
$$;
