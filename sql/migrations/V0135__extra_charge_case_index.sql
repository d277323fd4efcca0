-- rolling: index tekil.reconciliation_case_extra_charge
create index concurrently reconciliation_case_extra_charge on tekil.reconciliation_case (opened_at)
    where kind in ('duplicate_charge', 'late_capture')
