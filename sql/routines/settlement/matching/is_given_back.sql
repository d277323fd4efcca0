-- Whether this line is a second charge of its payment that the provider has given back: its case is over. Its text has no settings of its own,
-- so that a statement over many lines takes it in. The truth is that of tekil.judge_lines.
create or replace function tekil.is_given_back(told tekil.settlement_line) returns boolean
    language sql stable
begin atomic
    select exists (
        select from tekil.reconciliation_case_fact f join tekil.reconciliation_case c on c.case_id = f.case_id
         where f.kind = 'duplicate_charge' and f.subject = (told).payment_id and c.state = 'resolved'
           and f.truth = coalesce((told).provider_ref, case (told).occurrence when 1 then (told).line_key::text
                                                       else md5((told).line_key || ' ' || (told).occurrence)::uuid::text end));
end;
revoke all on function tekil.is_given_back(tekil.settlement_line) from public;
grant execute on function tekil.is_given_back(tekil.settlement_line) to tekil_engine;
