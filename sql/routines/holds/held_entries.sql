-- needs: ledger/effect_preview
-- A case's held money as credits, for tekil.debt_warning: its booking is paid from that first.
create or replace function tekil.held_entries(of_case bigint) returns tekil.effect_preview[]
    language sql stable
    return array(select row (null, 'entry', null, h.account_id, h.held_minor, null, null, null)::tekil.effect_preview
                   from tekil.case_hold h where h.case_id = of_case);
revoke all on function tekil.held_entries from public;
