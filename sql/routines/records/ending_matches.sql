-- The last stage of console.search: lists show the last eight characters of an id, and customers read out the end of an invoice.
-- A pattern with a gap in the middle also fits a payment's key. Only the newest 100,000 records of each kind are read.
create or replace function tekil.ending_matches(ending text) returns table (record_id uuid, other jsonb, found_by text)
    language plpgsql stable rows 2
    set search_path = pg_catalog
    set jit = off
as $$
declare
    short_id constant text := lower(substr(ending, 2) collate "C");
begin
    return query
    select n.id, null::jsonb, case when n.invoice ilike ending then 'invoice' when n.key like ending then 'key' else 'id' end
      from ((select p.operation_id, p.invoice_id, case when ending not like '\%%' then p.idempotency_key end
               from tekil.payment p order by p.created_at desc limit 100000)
            union all
            (select f.refund_id, null, null from tekil.refund f where length(short_id) = 8 order by f.created_at desc limit 100000)
            union all
            (select t.transfer_id, null, null from tekil.merchant_transfer t where length(short_id) = 8 order by t.created_at desc limit 100000)
            union all
            (select w.withdrawal_id, null, null from tekil.withdrawal w where length(short_id) = 8 order by w.created_at desc limit 100000)
            union all
            (select d.dispute_id, null, null from tekil.dispute d where length(short_id) = 8 limit 100000)) n (id, invoice, key)
     where n.invoice ilike ending or n.key like ending or right(n.id::text, 8) = short_id limit 8;
end
$$;
revoke all on function tekil.ending_matches from public;
