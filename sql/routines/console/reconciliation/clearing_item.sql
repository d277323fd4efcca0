-- needs: console/version clearing/report/clearing_item
-- The open items that make up each provider's clearing balance; tekil.clearing_item has the kinds. Of an unmatched line, file_id is its file.
-- A view calls functions with its reader's rights, and operators have none in the schema tekil.
create function console.open_clearing_items() returns setof tekil.clearing_item
    language sql stable security definer rows 100
    set search_path = pg_catalog
    set jit = off
as $$
    select * from tekil.clearing_item
$$;
revoke all on function console.open_clearing_items() from public;
grant execute on function console.open_clearing_items() to tekil_support, tekil_auditor, tekil_admin;

create view console.clearing_item as
select concat_ws(':', i.provider_id, i.currency, i.kind, i.subject) as item_id, v.name as provider, i.currency, r.exponent, i.kind, i.subject,
       i.reference, i.amount_minor, i.since, (extract(epoch from i.since) * 1000000)::bigint as since_us,
       case when i.subject like 'line/%' then (select l.file_id from tekil.settlement_line l where l.line_id = substr(i.subject, 6)::bigint) end
           as file_id
  from console.open_clearing_items() i
  join tekil.provider v on v.provider_id = i.provider_id
  join tekil.currency r on r.code = i.currency;
grant select on console.clearing_item to tekil_support, tekil_auditor, tekil_admin;
