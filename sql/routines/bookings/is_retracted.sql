-- needs: payments/charge_reference
-- Whether the provider's latest word on a case's operation agrees with Tekil again. It may only be late, so operators decide.
create or replace function tekil.is_retracted(c tekil.reconciliation_case) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return c.kind ~ '^late_|_contradicted$|_mismatch$' and exists (
        select from tekil.judged_report r
         where r.owner_id = c.subject and (r.kind = 'dispute') = (c.kind = 'dispute_contradicted') and (r.kind = 'refund') = (c.kind like 'refund%')
         group by r.object_id
        having max(r.at) filter (where r.verdict = 'repeat' and r.report in ('executed', 'declined', 'lapsed', 'won') and r.at > c.opened_at)
             > max(r.at) filter (where r.verdict = 'contradiction' and r.report <> 'refunded' and (r.report, r.state) <> ('other_reference', 'Completed')))
        -- A duplicate's capture always contradicts its payment, so it is compared with the decline of the same charge.
        or c.kind = 'late_decline' and exists (
        select from tekil.judged_report r where r.owner_id = c.subject and r.object_id = c.subject
         group by tekil.charge_reference(c.subject, r.reference)
        having max(r.at) filter (where r.report = 'other_reference') > max(r.at) filter (where r.report = 'declined' and r.verdict = 'contradiction')
           and max(r.at) > c.opened_at);
end
$$;
revoke all on function tekil.is_retracted from public;
