-- needs: clearing/posting/settlement_leg
-- What must be posted to get from `posted` to `wanted`. A part that is posted keeps its accounts, whatever the settings are now.
create or replace function tekil.missing_legs(wanted tekil.settlement_leg[], posted tekil.settlement_leg[]) returns tekil.settlement_leg[]
    language sql immutable
    set search_path = pg_catalog
as $$
    select array(
        select tekil.leg(d.part, (d.first).debit, (d.first).credit, d.amount_minor, d.currency, d.source_date, (d.first).merchant_id, d.payment_id,
                         d.line_id, d.payout_id, d.withdrawal_id, (d.first).file_id, (d.first).reference, (d.first).foreign_from)
          from (select l.part, l.currency, l.source_date, l.payment_id, l.line_id, l.payout_id, l.withdrawal_id,
                       sum(x.sign * l.amount_minor)::bigint as amount_minor, (array_agg(x.leg order by x.is_undone, x.sign))[1] as first
                  from (select 1 as sign, w as leg, false as is_undone from unnest(wanted) w
                        union all
                        select -1, p, sum(p.amount_minor) over (partition by p.part, p.currency, p.line_id, p.debit, p.merchant_id) = 0
                          from unnest(posted) p) x
                 cross join lateral (select (x.leg).*) l group by 1, 2, 3, 4, 5, 6, 7) d
         where d.amount_minor <> 0 order by d.source_date, d.line_id, d.part)
$$;
revoke all on function tekil.missing_legs from public;
