-- Seeds the stored state changes, and the references of the compact payments.
with referenced as (
    insert into tekil.compact_reference (operation_id, provider_reference)
    select d.operation_id, 'BNK-' || d.invoice_id from bench_draft d where d.status = 'Completed')
insert into tekil.payment_state_change (operation_id, version, from_status, to_status, cause, at)
select d.operation_id, 2, 'Processing', d.status, case d.status when 'Failed' then 'do_not_honor' else 'no_answer' end, d.ended_at
  from bench_draft d where d.status in ('Failed', 'Unknown')
