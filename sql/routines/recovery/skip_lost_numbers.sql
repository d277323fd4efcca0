-- needs: recovery/database_age
-- Continues the numbers of accounts and merchants beyond any that a restore has forgotten. A fixed step would repeat numbers when
-- one backup is restored twice, so they follow the clock, at a rate that no installation sustains.
create or replace function tekil.skip_lost_numbers() returns void
    language sql
    set search_path = pg_catalog
as $$
    select setval(s.name, case when n.used > n.by_clock then n.used + 1000 * s.per_second else n.by_clock end)
      from (values ('tekil.account_account_id_seq'::regclass, 1000), ('tekil.merchant_merchant_id_seq', 1)) s (name, per_second)
     cross join lateral (select ((1000 + tekil.database_age(clock_timestamp())) * s.per_second)::bigint as by_clock,
                                pg_sequence_last_value(s.name) as used) n
$$;
revoke all on function tekil.skip_lost_numbers() from public;
