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
revoke all on function tekil.verify_transfers from public;
grant execute on function tekil.verify_transfers to tekil_engine;
