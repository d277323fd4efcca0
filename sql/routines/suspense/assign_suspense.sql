-- Assigns a share of a suspense entry to a case, and sets the case to what it has left. The caller holds the suspense account.
create or replace function tekil.assign_suspense(entry tekil.ledger_entry, to_case bigint, share_minor bigint, names text[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    left_minor bigint;
begin
    insert into tekil.suspense_entry values (entry.transaction_id, entry.line, to_case, share_minor, names);
    left_minor := (select sum(s.amount_minor) from tekil.suspense_entry s where s.case_id = to_case);
    if left_minor = 0 then
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = entry.posted_at where c.case_id = to_case;
    else
        update tekil.reconciliation_case c
           set at_risk_minor = abs(left_minor),
               facts = c.facts || jsonb_build_object('atRiskMinor', abs(left_minor), 'amountMinor', left_minor)
         where c.case_id = to_case;
    end if;
end
$$;
revoke all on function tekil.assign_suspense(tekil.ledger_entry, bigint, bigint, text[]) from public;
