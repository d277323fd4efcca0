-- An executed void leaves nothing of its file, and its transactions reverse exactly the postings that it lists. A row names a problem.
create or replace function tekil.verify_voids() returns table (subject text, problem text)
    language sql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    with executed as (select r.request_id, r.object_id from tekil.action_request r where r.kind = 'void_settlement' and r.state = 'executed')
    select 'file ' || f.file_id, case f.state when 'voided' then 'is voided without an executed request' else 'should be voided' end
      from tekil.settlement_file f where (f.state = 'voided') <> (f.file_id::text in (select x.object_id from executed x))
    union all
    select 'file ' || f.file_id, 'is voided, but still has payouts' from tekil.settlement_file f
     where f.state = 'voided' and exists (select from tekil.payout p where p.file_id = f.file_id)
    union all
    select 'account ' || min(e.account_id), 'keeps ' || sum(e.amount_minor) || ' of voided postings'
      from (select v.transaction_id from tekil.voided_posting v
            union all select t.transaction_id from tekil.ledger_transaction t where t.kind = 'void') x
      join tekil.ledger_entry e using (transaction_id) join tekil.account a using (account_id)
     group by a.currency, case when a.status = 'open' and a.purpose <> 'suspense' then a.account_id end -- suspense replaces closed accounts
    having sum(e.amount_minor) <> 0
$$;
revoke all on function tekil.verify_voids() from public;
grant execute on function tekil.verify_voids() to tekil_engine;
