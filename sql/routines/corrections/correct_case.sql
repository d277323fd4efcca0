-- needs: corrections/correct_payment corrections/correct_withdrawal
-- Corrects the payment or the withdrawal of a case after a posting for it.
create or replace function tekil.correct_case(of_case bigint, corrected_by text, announces boolean default true) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform case when c.operation_id is null then tekil.correct_withdrawal(c.subject, corrected_by, announces)
                 else tekil.correct_payment(c.operation_id, corrected_by, announces) end
       from tekil.reconciliation_case c where c.case_id = of_case;
end
$$;
revoke all on function tekil.correct_case from public;
