-- needs: recovery/database_age
-- Continues every number that is seen outside the database beyond any that a restore has forgotten. A fixed step would repeat numbers
-- when one backup is restored twice, so they follow the clock, at a rate that no installation sustains.
-- Ledger transaction ids are made of the numbers of lines and cases, and an e-mail's Message-ID of its notification's.
create or replace function tekil.skip_lost_numbers() returns void
    language sql
    set search_path = pg_catalog
as $$
    select setval(q.name, case when n.used > n.by_clock then n.used + 1000 * s.per_second else n.by_clock end)
      from (values ('account', 'account_id', 1000), ('merchant', 'merchant_id', 1), ('provider', 'provider_id', 1),
                   ('operator', 'operator_id', 1), ('reconciliation_case', 'case_id', 10), ('settlement_file_all', 'file_id', 1),
                   ('settlement_line_all', 'line_id', 100000), ('notification', 'notification_id', 100)) s (owner, id, per_second)
     cross join lateral (select pg_get_serial_sequence('tekil.' || s.owner, s.id)::regclass as name) q
     cross join lateral (select ((1000 + tekil.database_age(clock_timestamp())) * s.per_second)::bigint as by_clock,
                                pg_sequence_last_value(q.name) as used) n
$$;
revoke all on function tekil.skip_lost_numbers() from public;
