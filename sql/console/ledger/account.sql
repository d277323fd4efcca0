-- One account, with what stands on it, what its entries say, and how many the last minute wrote (60,000 at most).
select a.account_id, a.owner_name, a.kind, a.purpose, a.provider, a.currency, a.exponent, a.normal_side, a.may_overdraw,
       a.status, a.posted_minor::text, a.reserved_minor, a.available_minor, a.created_us, c.entries_minor::text, c.entries, c.from_first,
       (extract(epoch from clock_timestamp()) * 1000000)::bigint,
       exists (select from console.books_problem p where p.kind = 'account' and p.subject = a.account_id::text),
       a.posting_mode, a.shards, a.unfolded_minor, a.closed_us,
       (select count(*)
          from (select from console.account_entry e
                 where e.account_id = a.account_id and e.posted_at >= statement_timestamp() - interval '1 minute'
                 limit 60000) e), a.owed_minor
  from console.account a join console.account_check c on c.account_id = a.account_id
 where a.account_id = :account_id::bigint
