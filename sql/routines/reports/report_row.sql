-- A provider's report with its rule. The owner is its payment or withdrawal, and step_id that payment's open step.
do $$
begin
    if to_regtype('tekil.report_row') is null then
        create type tekil.report_row as (arrival bigint, owner_id uuid, object_id uuid, step_id uuid, kind text, state text, report text,
            verdict text, case_kind text, applies_to text, reference text, amount_minor bigint);
    end if;
end
$$;
