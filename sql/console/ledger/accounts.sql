-- A page of accounts by number (the greater is the newer), with the filters that the page offers. A name stands anywhere in the owner's and has no
-- index: where few match, the page reads accounts until it has them. System and collection accounts are also found by the
-- translated name of their purpose, which the console shows.
select a.account_id, a.owner_name, a.kind, a.purpose, a.provider, a.currency, a.exponent, a.reserved_minor, a.available_minor,
       a.status
  from console.account a
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ shared a
--@ where account
   and a.account_id = :account::bigint
--@ where account_range
   and a.account_id between :account_from::bigint and :account_to::bigint
--@ where owner
   and (a.owner_name ilike :owner or a.owner_name collate "C" ilike :owner
        or case when a.kind = 'system' then concat_ws(' ', :purposes::jsonb ->> a.purpose, a.provider)
                when a.purpose = 'collection' then concat_ws(' ', a.owner_name, :purposes::jsonb ->> a.purpose) end ilike :owner)
--@ where state
   and a.status = :state
--@ after older
   and a.account_id < :cursor_id::bigint
--@ after older_or_same
   and a.account_id <= :cursor_id::bigint
--@ after newer
   and a.account_id > :cursor_id::bigint
--@ after newer_or_same
   and a.account_id >= :cursor_id::bigint
--@ order newest
 order by a.account_id desc
--@ order oldest
 order by a.account_id
