-- Insights counts a corrected payment as its record shows it (sql/routines/monitoring/insight_corrections.sql).

-- What a payment is counted as, if that is not what its row says.
create table tekil.insight_correction (
    operation_id uuid primary key,
    outcome text not null,
    code text,
    amount_minor bigint not null
);

create trigger insight_changed after insert on tekil.correction
    for each row execute function tekil.log_insight_change();
