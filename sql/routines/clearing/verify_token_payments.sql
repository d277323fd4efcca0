-- needs: clearing/clearing_id clearing/payouts/payout_share
-- Each payment has the source of funds that its provider allows, and each fee, adjustment, chargeback and payout of token
-- payments is posted once, with its amount. A row names a problem.
create or replace function tekil.verify_token_payments() returns table (subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select 'payment ' || p.operation_id, w.problem
      from tekil.payment p
      join tekil.provider v on v.provider_id = p.provider_id
      join tekil.provider_kind k on k.kind = v.kind
      join tekil.account a on a.account_id = p.account_id
     cross join lateral (select case
         when (p.source <> 'account') <> (a.provider_id is not distinct from p.provider_id)
             then 'debits the wrong account for its source of funds'
         when k.funds = case p.source when 'account' then 'token' else 'account' end
             then 'has a source of funds that its provider does not take'
         when a.is_wallet and v.kind <> 'internal' then 'spends a wallet through an external provider' end as problem) w
     where w.problem is not null
    union all
    select coalesce(w.subject, 'transaction ' || t.transaction_id),
           'should have ' || coalesce(w.amount_minor, 0) || ' posted to clearing, and has ' || coalesce(t.amount_minor, 0)
      from (select 'fee of line ' || c.line_id as subject, tekil.clearing_id('fee', c.line_id::text) as id, c.fee_minor as amount_minor
              from tekil.clearing_line c where c.fee_minor <> 0
            union all
            select 'adjustment of line ' || c.line_id, tekil.clearing_id('adjustment', c.line_id::text), c.adjusted_minor
              from tekil.clearing_line c where c.adjusted_minor <> 0
            union all
            select 'dispute ' || p.dispute_id, p.transaction_id, p.amount_minor + p.fee_minor from tekil.dispute_posting p) w
      full join (select x.transaction_id, sum(e.amount_minor) filter (where a.purpose = 'clearing') as amount_minor
                   from tekil.ledger_transaction x join tekil.ledger_entry e using (transaction_id) join tekil.account a using (account_id)
                  where (x.kind in ('fee', 'chargeback', 'financing') or x.kind = 'adjustment' and x.posted_by like 'engine %' and x.operation_id is null)
                    and not exists (select from tekil.case_booking b where b.transaction_id = x.transaction_id)
                    and not exists (select from tekil.voided_posting v where v.transaction_id = x.transaction_id)
                    and not exists (select from tekil.settlement_posting s where s.transaction_id = x.transaction_id and s.part not in ('fee', 'adjustment'))
                  group by x.transaction_id) t on t.transaction_id = w.id
     where w.amount_minor is distinct from t.amount_minor
    union all
    select 'payout ' || c.payout_id, 'should have ' || tekil.payout_share(p) || ' posted to the bank account, and has ' || e.posted_minor
      from tekil.clearing_payout c join tekil.payout p using (payout_id)
     cross join lateral (select coalesce(sum(x.amount_minor), 0) as posted_minor
                           from generate_series(1, c.postings) n
                           join tekil.ledger_entry x on x.transaction_id = tekil.clearing_id('payout', c.payout_id || ' ' || n) and x.line = 2
                          where not exists (select from tekil.voided_posting v where v.transaction_id = x.transaction_id)) e
     where e.posted_minor <> c.posted_minor or not c.is_due and tekil.payout_share(p) <> c.posted_minor
    union all
    select 'transaction ' || t.transaction_id, 'is the posting of no payout'
      from (select x.transaction_id from tekil.ledger_transaction x where x.kind = 'payout'
            except select v.transaction_id from tekil.voided_posting v
            except select s.transaction_id from tekil.settlement_posting s join tekil.payout p using (payout_id) where s.part <> 'payout'
            except select s.transaction_id from tekil.settlement_posting s where s.withdrawal_id is not null
            except select tekil.clearing_id('payout', c.payout_id || ' ' || n) from tekil.clearing_payout c, generate_series(1, c.postings) n) t
    union all
    select 'transaction ' || transaction_id, 'differs from the report or statement that it posts'
      from tekil.settlement_posting s
      full join (select x.transaction_id from tekil.ledger_transaction x where x.kind in ('conversion', 'rounding', 'other_traffic', 'bank_entry')) t
     using (transaction_id)
     where not exists (select from tekil.ledger_entry e
                        where e.transaction_id = s.transaction_id and e.line = 2 and (e.amount_minor, e.currency) = (s.amount_minor, s.currency))
$$;
revoke all on function tekil.verify_token_payments() from public;
grant execute on function tekil.verify_token_payments() to tekil_engine;
