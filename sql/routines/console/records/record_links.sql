-- needs: console/records/record console/ledger/account console/transfers/withdrawal_links records/invoice_payments bulk/payment_request
-- The records that belong to a record. `kind` is source or target (an account), the kind of another record, invoice_payment, request,
-- case, line, bank_entry, payout or message. `name` is an account's owner, a reference, the kind of a request, case or message, or a
-- file's name. For a line, `target` is its file and `state` its number.
create function console.record_links(id uuid)
    returns table (kind text, target text, name text, state text, amount_minor bigint, currency text)
    language plpgsql stable security definer rows 10
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set jit = off
as $$
#variable_conflict use_column
declare
    r record;
begin
    select x.kind, x.payment_id, x.account_id, x.to_account_id into r from console.record x where x.record_id = id;
    return query
    select s.kind, a.account_id::text, a.owner_name, null::text, null::bigint, null::text
      from (values ('source', r.account_id), ('target', r.to_account_id)) s (kind, account_id)
     cross join lateral (select * from console.account x where x.account_id = s.account_id offset 0) a;
    if r.kind = 'withdrawal' then
        return query select w.kind, w.target, coalesce(w.file_name, w.code), w.state, w.amount_minor, w.currency
                       from console.withdrawal_links(id) w;
    end if;
    if r.payment_id is null then
        return;
    end if;
    return query
    select coalesce(n.kind, o.kind), o.record_id::text, o.reference, o.shown_status, o.amount_minor, o.currency
      from (select null, r.payment_id where r.payment_id <> id
            union all
            (select null, f.refund_id from tekil.refund f where f.operation_id = id order by f.created_at desc limit 20)
            union all
            select null, d.dispute_id from tekil.dispute d where d.operation_id = id
            union all
            select 'invoice_payment', p.operation_id from tekil.invoice_payments(id) p) n (kind, other_id)
     cross join lateral (select * from console.record x where x.record_id = n.other_id offset 0) o;
    return query
    (select 'request', q.request_id::text, q.kind, q.state, null::bigint, null::text from tekil.action_request q
      where q.request_id = any (array(select x.request_id from tekil.payment_request x where x.operation_id in (id, r.payment_id)))
        and case r.kind when 'refund' then q.refund_id = id or q.object_id = id::text or q.operation_id is null
                        when 'dispute' then q.kind = 'record_dispute' else true end
      order by q.created_at desc limit 20)
    union all
    (select 'case', c.case_id::text, c.kind, c.state, null, null from tekil.reconciliation_case c
      where c.operation_id = r.payment_id order by c.case_id desc limit 20);
    return query
    with line as materialized (
        select l.file_id, l.physical_line, l.amount_minor, l.currency, l.provider_id, l.value_date,
               l.other_refs ->> 'payout' as payout
          from tekil.settlement_line l
         where l.payment_id = r.payment_id
           and case r.kind when 'refund' then l.refund_id = id when 'dispute' then l.kind like 'chargeback%' else true end
         order by l.line_id limit 20)
    select 'line', l.file_id::text, (select f.name from tekil.settlement_file f where f.file_id = l.file_id), l.physical_line::text,
           l.amount_minor, l.currency
      from line l
    union all
    select distinct 'payout', p.payout_id::text, p.names[1], null, p.amount_minor, p.currency
      from line l
     cross join lateral (select x.*, count(*) over () as fitting from tekil.payout x
                          where x.provider_id = l.provider_id
                            and (x.names[1] = l.payout or l.payout is null and x.file_id = l.file_id and x.pays_on = l.value_date)) p
     where p.fitting = 1;
end
$$;
revoke all on function console.record_links(uuid) from public;
grant execute on function console.record_links(uuid) to tekil_support, tekil_auditor, tekil_admin;
