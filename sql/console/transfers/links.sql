-- The accounts of a transfer or withdrawal, and then the other records about it.
select s.kind, a.account_id::text, a.owner_name, null, null, null::bigint, null
  from console.movement p
 cross join lateral (values ('source', p.account_id), ('target', p.to_account_id)) s (kind, account_id)
 cross join lateral (select * from console.account x where x.account_id = s.account_id offset 0) a
 where p.movement_id = :operation_id::uuid
union all
select * from console.withdrawal_links(:operation_id::uuid)
