-- The posting failures that still apply. One ends when its file or payout is posted or voided.
create or replace view tekil.failed_posting as
select x.provider_id, x.error, x.tries, x.since, x.retry_at, f.name as file_name
  from tekil.posting_failure x join tekil.settlement_file f using (file_id)
 where case when x.payout_id is null then f.state = 'imported' and f.cleared_line is not null
            else (select c.is_due from tekil.clearing_payout c where c.payout_id = x.payout_id) end;
