-- The clearing report, and the fees that reports have posted.

-- The open items that make up each provider's clearing balance; tekil.clearing_item has the kinds. Of an unmatched line, file_id is its file.
-- A view calls functions with its reader's rights, and operators have none in the schema tekil.
create function console.open_clearing_items() returns setof tekil.clearing_item
    language sql stable security definer rows 100
    set search_path = pg_catalog
    set jit = off
as $$
    select * from tekil.clearing_item
$$;
grant execute on function console.open_clearing_items() to tekil_support, tekil_auditor, tekil_admin;

-- The rows of console.open_clearing_items, as a view.
create view console.clearing_item as
select concat_ws(':', i.provider_id, i.currency, i.kind, i.subject) as item_id, v.name as provider, i.currency, r.exponent, i.kind, i.subject,
       i.reference, i.amount_minor, i.since, (extract(epoch from i.since) * 1000000)::bigint as since_us,
       case when i.subject like 'line/%' then (select l.file_id from tekil.settlement_line l where l.line_id = substr(i.subject, 6)::bigint) end
           as file_id
  from console.open_clearing_items() i
  join tekil.provider v on v.provider_id = i.provider_id
  join tekil.currency r on r.code = i.currency;
grant select on console.clearing_item to tekil_support, tekil_auditor, tekil_admin;

-- The items of console.clearing_item that have an index by `since`. For a page, add console.other_clearing_items.
create view console.indexed_clearing_item as
select concat_ws(':', i.provider_id, i.currency, i.kind, i.subject) as item_id,
       (select v.name from tekil.provider v where v.provider_id = i.provider_id) as provider, i.currency,
       (select r.exponent from tekil.currency r where r.code = i.currency) as exponent, i.kind, i.subject,
       i.reference, i.amount_minor, i.since, (extract(epoch from i.since) * 1000000)::bigint as since_us,
       null::bigint as file_id
  from tekil.plain_clearing_item i;
grant select on console.indexed_clearing_item to tekil_support, tekil_auditor, tekil_admin;

-- The few items of console.clearing_item that console.indexed_clearing_item lacks.
create function console.other_clearing_items() returns setof console.clearing_item
    language sql stable security definer rows 100
    set search_path = pg_catalog
    set jit = off
as $$
    select s.* from tekil.other_clearing_item i, console.shown_clearing_item(row (i.*)::tekil.clearing_item) s
$$;
grant execute on function console.other_clearing_items to tekil_support, tekil_auditor, tekil_admin;

-- One open item, once for each kind of item in its account, with that kind's sum.
create function console.clearing_item_record(item_id text)
    returns table (item console.clearing_item, kind text, kind_minor numeric)
    language sql stable security definer rows 5
    set search_path = pg_catalog
    set jit = off
as $$
    select s, t.kind, t.amount_minor
      from tekil.find_clearing_item(item_id) i, console.shown_clearing_item(i) s,
           tekil.clearing_totals(i.provider_id, i.currency) t
$$;
grant execute on function console.clearing_item_record to tekil_support, tekil_auditor, tekil_admin;

-- An item as console.clearing_item has it.
create function console.shown_clearing_item(i tekil.clearing_item) returns setof console.clearing_item
    language sql stable rows 1
as $$
    select concat_ws(':', i.provider_id, i.currency, i.kind, i.subject), v.name, i.currency, r.exponent, i.kind,
           i.subject, i.reference, i.amount_minor, i.since, (extract(epoch from i.since) * 1000000)::bigint,
           case when i.subject like 'line/%' then (
               select l.file_id from tekil.settlement_line l where l.line_id = substr(i.subject, 6)::bigint) end
      from tekil.provider v, tekil.currency r where v.provider_id = i.provider_id and r.code = i.currency
$$;

-- The ledger entries of a payment's fees. Of a transaction with the fees of several payments, they have its share.
create function console.fee_entries(payment uuid) returns setof console.ledger_entry
    language plpgsql stable security definer rows 2
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    fee record;
    entry console.ledger_entry;
begin
    for fee in select f.transaction_id, f.amount_minor from tekil.payment_fee f where f.payment_id = payment loop
        for entry in select * from console.ledger_entry e where e.transaction_id = fee.transaction_id loop
            entry.operation_id := payment;
            entry.amount_minor := case entry.line when 1 then -fee.amount_minor else fee.amount_minor end;
            return next entry;
        end loop;
    end loop;
end
$$;
grant execute on function console.fee_entries to tekil_support, tekil_auditor, tekil_admin;
