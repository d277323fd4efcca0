-- needs: console/version
-- Transactions that were waiting for a lock, or open for a second or more, at a sample of the last ten seconds.
create view console.open_transaction as
select t.pid, t.login, t.application, t.blocked_by, (extract(epoch from t.first_seen_at) * 1000000)::bigint as first_seen_us,
       (extract(epoch from t.waiting_since) * 1000000)::bigint as waiting_since_us
  from tekil.open_transaction t
 where t.seen_at > statement_timestamp() - interval '10 seconds' and (t.first_seen_at < t.seen_at or t.waiting_since is not null);
grant select on console.open_transaction to tekil_support, tekil_auditor, tekil_admin;
