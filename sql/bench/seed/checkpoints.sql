-- Seeds the checkpoints that the ledger check would have left. Without them its first run reads every entry.
insert into tekil.account_checkpoint (account_id, posted_minor, entries, until, whole_at)
select e.account_id, sum(e.amount_minor), count(*), date_trunc('day', now()), now()
  from tekil.ledger_entry e where e.posted_at < date_trunc('day', now()) group by e.account_id
on conflict do nothing
