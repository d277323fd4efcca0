-- needs: settlement/files/is_alike_elsewhere
-- The other files that tell the same movement as this line: another report of it, or an export that was made again when more was
-- known (a fee, the day on which it is paid out), so that the line itself is a new one. It is the same where the provider's
-- reference of a charge, or the instant, is the same, and nothing that both tell differs. Equal lines are as many movements: its
-- second line is told only by a file that has two.
-- Its text has no settings of its own, so that a statement over many lines takes it in. The line is read once, as `given`:
-- otherwise the planner copies all of its columns into each use, and planning takes twice as long.
create or replace function tekil.told_elsewhere(told tekil.settlement_line) returns setof bigint
    language sql stable
begin atomic
    select t.file_id
      from (select told_elsewhere.told offset 0) given (told)
     cross join lateral
           (select o.file_id, greatest(count(*), max(o.occurrence)) as times,
                   max(greatest(count(*), max(o.occurrence))) filter (where o.file_id = (told).file_id) over () as own
              from (select x.* from tekil.settlement_line x where x.payment_id = (told).payment_id
                    union all
                    -- By reference, or by the instant where one of both tells none.
                    select x.* from tekil.settlement_line x
                     where (told).payment_id is null and x.payment_id is null and x.provider_id = (told).provider_id
                       and x.currency = (told).currency and x.amount_minor = (told).amount_minor
                       and x.provider_ref = (told).provider_ref
                       and x.event_at between (told).event_at - interval '7 days' and (told).event_at + interval '7 days'
                       and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')
                    union all
                    select x.* from tekil.settlement_line x
                     where (told).payment_id is null and tekil.is_alike_elsewhere(told)
                       and x.payment_id is null and x.provider_id = (told).provider_id
                       and x.currency = (told).currency and x.amount_minor = (told).amount_minor
                       and x.provider_ref is null and x.event_at = (told).event_at
                       and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')
                    union all
                    select x.* from tekil.settlement_line x
                     where (told).payment_id is null and (told).provider_ref is null and tekil.is_alike_elsewhere(told)
                       and x.payment_id is null and x.provider_id = (told).provider_id
                       and x.currency = (told).currency and x.amount_minor = (told).amount_minor
                       and x.provider_ref is not null and x.event_at = (told).event_at
                       and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')) o
             where o.kind = (told).kind and o.is_booked and o.currency = (told).currency and o.amount_minor = (told).amount_minor
               and (o.event_at = (told).event_at
                    or o.provider_ref = (told).provider_ref and (o.kind = 'sale' or o.refund_id = (told).refund_id
                                                              or o.kind like 'chargeback%' and o.booking_date = (told).booking_date))
               and (o.provider_ref <> (told).provider_ref or o.merchant_ref <> (told).merchant_ref or o.instalment <> (told).instalment
                    or o.other_refs -> 'modification' <> (told).other_refs -> 'modification'
                    or o.other_refs -> 'authCode' <> (told).other_refs -> 'authCode'
                    or o.other_refs -> 'rrn' <> (told).other_refs -> 'rrn' or o.other_refs -> 'arn' <> (told).other_refs -> 'arn'
                    or o.other_refs -> 'terminal' <> (told).other_refs -> 'terminal'
                    or o.other_refs -> 'cardBin' <> (told).other_refs -> 'cardBin'
                    or o.other_refs -> 'cardLast4' <> (told).other_refs -> 'cardLast4') is not true
               -- What came later tells it first only where it settles something.
               and (o.line_id <= (told).line_id
                    or o.file_id <> (told).file_id
                       and (select m.line_id from tekil.settlement_match m where m.line_id = o.line_id) is not null)
               and (o.file_id = (told).file_id
                    or (select f.consequences from tekil.settlement_file f where f.file_id = o.file_id) <> 'held')
             group by o.file_id) t
     where t.file_id <> (told).file_id and t.times >= t.own;
end;
revoke all on function tekil.told_elsewhere(tekil.settlement_line) from public;
grant execute on function tekil.told_elsewhere(tekil.settlement_line) to tekil_engine;
