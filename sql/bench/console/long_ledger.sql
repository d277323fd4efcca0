-- Funds the account $1 with $2 entries over the last 30 days, unless it has any, and leaves the checkpoint that the ledger check would.
with account as (
    select a.account_id, a.currency, tekil.system_account('funding', a.currency, null) as funding_id
      from tekil.account a where a.account_id = $1::bigint and a.available_minor = 0),
posting as materialized (
    select gen_random_uuid() as id, now() - interval '30 days' * (1 - n::numeric / $2::bigint) - interval '1 hour' as at
      from account, generate_series(1, $2::bigint) n),
transactions as (
    insert into tekil.ledger_transaction (transaction_id, kind, posted_by, posted_at) select p.id, 'funding', 'bench', p.at from posting p),
entries as (
    insert into tekil.ledger_entry (transaction_id, line, account_id, amount_minor, currency, posted_at)
    select p.id, l.line, l.account_id, l.amount_minor, a.currency, p.at
      from posting p, account a, lateral (values (1, a.funding_id, -100), (2, a.account_id, 100)) l (line, account_id, amount_minor)),
balances as (
    update tekil.account x set available_minor = x.available_minor + 100 * $2::bigint
      from account a where x.account_id in (a.account_id, a.funding_id)),
outdated as (delete from tekil.account_checkpoint c using account a where c.account_id = a.funding_id)
insert into tekil.account_checkpoint (account_id, posted_minor, entries, until, whole_at)
select a.account_id, 100 * $2::bigint, $2::bigint, now(), now() from account a
