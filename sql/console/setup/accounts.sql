-- A page of customers' and merchants' accounts, in the form of setup.entries.
select a.account_id::text,
       jsonb_build_object('accountId', a.account_id, 'owner', a.owner_name, 'accountKind', a.kind, 'currency', a.currency,
           'exponent', a.exponent, 'status', a.status, 'availableMinor', a.available_minor)::text,
       (select r.request_id::text from console.action_request r
         where r.kind in ('change_account', 'fund_account') and r.object_id = a.account_id::text
           and r.state in ('pending', 'approved', 'executing', 'unknown') limit 1),
       'account'
  from console.account a
 where a.kind <> 'system'
{{where}}
{{after}}
{{order}}
 limit :limit
--@ where id
   and a.account_id = :id::bigint
--@ where owner
   and (a.owner_name ilike :owner or a.owner_name collate "C" ilike :owner)
--@ after older
   and a.account_id < :cursor::bigint
--@ after older_or_same
   and a.account_id <= :cursor::bigint
--@ after newer
   and a.account_id > :cursor::bigint
--@ after newer_or_same
   and a.account_id >= :cursor::bigint
--@ order newest
 order by a.account_id desc
--@ order oldest
 order by a.account_id
