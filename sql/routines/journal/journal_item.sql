-- needs: clearing/report/clearing_item
-- The clearing item that a journal entry ends, by the item_id of console.clearing_item.
create or replace function tekil.journal_item(item_id text, out provider_id bigint, out currency text, out kind text, out subject text,
    out reference text, out amount_minor bigint, out has_case boolean)
    language sql stable strict
    set search_path = pg_catalog
    set jit = off
as $$
    select i.provider_id, i.currency, i.kind, i.subject, i.reference, i.amount_minor,
           exists (select from tekil.reconciliation_case c
                    where c.state = 'open' and c.kind not in ('suspense', 'debt')
                      and (i.subject in ('line/' || c.line_id, 'case/' || c.case_id) or split_part(i.subject, '/', 2) = c.subject::text))
      from tekil.clearing_item i where concat_ws(':', i.provider_id, i.currency, i.kind, i.subject) = item_id limit 1
$$;
revoke all on function tekil.journal_item from public;
