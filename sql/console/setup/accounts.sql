-- A page of customers' and merchants' accounts, in the form of setup.entries.
select a.account_id::text as id,
       jsonb_build_object('accountId', a.account_id, 'owner', a.owner_name, 'accountKind', a.kind, 'currency', a.currency,
           'exponent', a.exponent, 'status', a.status, 'availableMinor', a.available_minor)::text as settings,
       (select r.request_id::text from console.action_request r
         where r.kind in ('change_account', 'fund_account') and r.object_id = a.account_id::text
           and r.state in ('pending', 'approved', 'executing', 'unknown') limit 1) as request_id,
       'account' as noun
  from console.account a
 where a.kind <> 'system'
{{where}}
 order by a.account_id
 limit :limit
--@ where id
   and a.account_id = :id::bigint
