-- Stores the provider's other ids (:alias) of the charges that these payments know by the references in :reference.
-- parameters: payment[] reference[] alias[] is_late[]
insert into tekil.charge_alias (provider_id, alias, reference, operation_id, is_late)
select p.provider_id, i.alias, i.reference, p.operation_id, i.is_late
  from unnest(:payment::uuid[], :reference::text[], :alias::text[], :is_late::boolean[]) as i (operation_id, reference, alias, is_late)
 cross join lateral (select x.provider_id, x.operation_id from tekil.payment x where x.operation_id = i.operation_id offset 0) p
 where i.reference <> ''
 order by p.provider_id, i.alias
on conflict do nothing
