-- Whether another file has settled this line's charge in another way: whole where this tells an instalment, or the reverse. It is the same where
-- the provider's reference or the instant is the same, and no reference differs. Its text has no settings of its own, so that a
-- statement over many lines takes it in.
create or replace function tekil.is_told_in_parts(told tekil.settlement_line) returns boolean
    language sql stable
begin atomic
    select exists (
        select from tekil.settlement_match o join tekil.settlement_line x on x.line_id = o.line_id
         where o.leg_id = (told).payment_id and x.file_id <> (told).file_id
           and (x.event_at = (told).event_at or x.provider_ref = (told).provider_ref)
           and (x.provider_ref <> (told).provider_ref) is not true
           and case when (told).instalments > 1
                    then o.part = 0 and abs((told).amount_minor - o.amount_minor / (told).instalments) < (told).instalments
                    else o.rule = 'R7' and x.instalments > 1
                         and abs(o.amount_minor - (told).amount_minor / x.instalments) < x.instalments end);
end;
revoke all on function tekil.is_told_in_parts(tekil.settlement_line) from public;
grant execute on function tekil.is_told_in_parts(tekil.settlement_line) to tekil_engine;
