-- The earlier amounts of cases, so that a day's checklist shows what was at risk at the end of that day.
create table tekil.case_amount_change (
    case_id bigint not null,
    changed_at timestamptz not null,
    earlier_minor bigint not null
);
create index case_amount_change_case on tekil.case_amount_change (case_id, changed_at);

create function tekil.keep_case_amount() returns trigger language plpgsql as $$ begin return null; end $$;
create trigger amount_changed after update of at_risk_minor on tekil.reconciliation_case
    for each row when (new.at_risk_minor <> old.at_risk_minor) execute function tekil.keep_case_amount();
