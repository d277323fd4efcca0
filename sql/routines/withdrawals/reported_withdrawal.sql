-- needs: withdrawals/withdrawal_payments
-- How often the provider has paid and returned a withdrawal, and what it has paid in the end. See tekil.withdrawal_facts for `of_case`.
create or replace function tekil.reported_withdrawal(w tekil.withdrawal, of_case bigint, with_file bigint,
    out payments bigint, out returns bigint, out net_minor bigint)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set jit = off
as $$
begin
    with payment as (select * from tekil.withdrawal_payments(w, of_case, with_file)),
    listed as (select * from tekil.listed_movements(w.withdrawal_id, w.currency, with_file) l where l.is_return),
    event as (select distinct on (f.reference) * from tekil.withdrawal_facts(w, of_case) f where f.kind = 'return' order by f.reference, f.rank desc),
    reported as (
        select e.reference, e.amount_minor, e.rank from event e
        union all
        -- An ordinary return has no case.
        select p.reference, least(p.amount_minor, w.amount_minor), 0 from payment p
         where p.is_main and w.returned_at is not null
           and not exists (select from event e where (e.reference in (select o.reference from payment o where not o.is_main)) is not true)),
    -- A line under an unknown reference stands for one of the reported returns. Only lines can return more payments than there were.
    returned as (
        select l.reference, l.amount_minor from listed l
        union all
        (select r.reference, r.amount_minor from reported r where not exists (select from listed l where l.reference = r.reference) order by r.rank desc
         offset (select count(*) from listed l where not exists (select from payment p where p.reference = l.reference)
                                                 and not exists (select from reported x where x.reference = l.reference))
          limit greatest((select greatest(count(*), 1) from payment) - (select count(*) from listed), 0)))
    -- The return of a declined or unreported payment shows that it was made.
    select p.reported, r.total, p.minor - r.minor + w.amount_minor * least(greatest(p.reported, 1) - p.standing, r.unexplained)
      into payments, returns, net_minor
      from (select count(*) as reported, count(*) filter (where not x.is_declined) as standing,
                   coalesce(sum(x.amount_minor) filter (where not x.is_declined), 0) as minor from payment x) p,
           (select count(*) as total, coalesce(sum(x.amount_minor), 0) as minor,
                   count(*) filter (where not exists (select from payment y where y.reference = x.reference and not y.is_declined)) as unexplained
              from returned x) r;
end
$$;
revoke all on function tekil.reported_withdrawal from public;
grant execute on function tekil.reported_withdrawal to tekil_engine;
