-- Runs the checks of every layer.

-- Every check of the books, one row a problem; a check that holds gives one row without a subject.
create or replace function tekil.verify() returns table (check_name text, subject text, problem text)
    language sql stable
    set search_path = pg_catalog
as $$
    select c.name, v.subject, v.problem
      from (values (1, 'balances'), (2, 'zero sums'), (3, 'reservations'), (4, 'single effect'), (5, 'transitions'),
                   (6, 'counters'), (7, 'cases'), (8, 'refunds'),
                   (9, 'posting modes'), (10, 'actions'), (11, 'audit'), (12, 'settlement'),
                   (13, 'operators'), (14, 'evidence'), (15, 'bookings'), (16, 'token payments'),
                   (17, 'disputes'), (18, 'debts'), (19, 'suspense'), (20, 'clearing'), (21, 'closed days'),
                   (22, 'voids'), (23, 'transfers'), (24, 'withdrawals')) c (n, name)
      left join (select 1 as n, * from tekil.verify_balances()
                 union all select 2, * from tekil.verify_zero_sums()
                 union all select 3, * from tekil.verify_reservations()
                 union all select 4, * from tekil.verify_single_effect()
                 union all select 5, * from tekil.verify_transitions()
                  union all select 6, * from tekil.verify_counters()
                  union all select 7, * from tekil.verify_cases()
                  union all select 8, * from tekil.verify_refunds()
                  union all select 9, * from tekil.verify_posting_modes()
                  union all select 10, * from tekil.verify_actions()
                  union all select 11, * from tekil.verify_audit()
                  union all select 12, * from tekil.verify_settlement()
                  union all select 13, * from tekil.verify_operators()
                  union all select 14, * from tekil.verify_evidence()
                  union all select 15, * from tekil.verify_bookings()
                  union all select 16, * from tekil.verify_token_payments()
                  union all select 17, * from tekil.verify_disputes()
                  union all select 18, * from tekil.verify_debts()
                  union all select 19, * from tekil.verify_suspense()
                  union all select 20, * from tekil.verify_clearing()
                  union all select 21, * from tekil.verify_closed_days()
                  union all select 22, * from tekil.verify_voids()
                  union all select 23, * from tekil.verify_transfers()
                  union all select 24, * from tekil.verify_withdrawals()) v on v.n = c.n
     order by c.n, v.subject
$$;
grant execute on function tekil.verify() to tekil_engine;
