-- needs: clearing/report/payment_clearing_items
-- Whether a provider has an operation in a period that no applied report lists. Beyond 200,000 payments at a generic provider that
-- also charges accounts, it assumes so.
create or replace function tekil.has_unreported(provider bigint, period tstzrange) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    held constant bigint[] := array(select f.file_id from tekil.settlement_file f
                                     where f.provider_id = provider and f.consequences = 'held' and f.state = 'imported');
begin
    return exists (
        select from tekil.idempotency_record r
         where r.status = 'Unknown' and r.provider_id = provider and r.created_at <@ period and r.kind in ('payment', 'capture', 'refund')
        union all
        select from (select * from tekil.clearing_open_item o where not exists (select from tekil.clearing_change c where c.operation_id = o.operation_id)
                     union all
                     select * from tekil.payment_clearing_items(array(select c.operation_id from tekil.clearing_change c))) i
         where i.provider_id = provider and i.kind in ('charge', 'refund') and i.since <@ period
        union all
        select from tekil.withdrawal w
         where w.provider_id = provider and w.created_at >= lower(period) - interval '62 days' and w.created_at < upper(period)
           and w.sendable_at <@ period and w.status <> 'Failed'
           and not exists (select from tekil.settlement_line l where l.withdrawal_id = w.withdrawal_id and l.file_id <> all (held))
           and not exists (select from tekil.deposit d where d.withdrawal_id = w.withdrawal_id and d.place > 0)
        union all
        select from (select o.id, row_number() over () as place
                       from (select p.operation_id from tekil.payment p
                              where p.created_at >= lower(period) and p.created_at < upper(period) and p.provider_id = provider
                                and p.source = 'account' and p.status = 'Completed'
                             union all
                             select r.refund_id from tekil.refund r
                              where r.created_at >= lower(period) and r.created_at < upper(period) and r.provider_id = provider and r.status = 'Completed'
                                and (select p.source from tekil.payment p where p.operation_id = r.operation_id) = 'account') o (id)) a
         where (select v.kind = 'generic' from tekil.provider v where v.provider_id = provider)
           and (a.place > 200000 or not exists (
                select from tekil.settlement_match m
                 where m.leg_id = a.id and (held = '{}' or (select l.file_id from tekil.settlement_line l where l.line_id = m.line_id) <> all (held))
                offset 0)));
end
$$;
revoke all on function tekil.has_unreported from public;
