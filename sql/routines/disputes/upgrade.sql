-- needs: disputes/record_disputes disputes/follow_chargebacks clearing/clearing_id disputes/dispute_differences
-- Once, for a database of an earlier release: its chargeback lines become disputes, which adopt what was posted. Merchants get no
-- message, and nothing is posted here. A dispute with a difference is left waiting, so that an engine posts that.
do $$
declare
    paid tekil.payment;
begin
    if to_regclass('tekil.released_chargeback') is null then
        return;
    end if;
    for paid in select * from tekil.payment p
                 where p.operation_id in (select l.payment_id from tekil.settlement_line l where l.kind = 'chargeback'
                                          union select c.operation_id from tekil.released_chargeback c)
    loop
        perform tekil.record_disputes(paid, false);
        -- Its lines were unmatched after they were posted.
        insert into tekil.dispute (dispute_id, operation_id, provider_id, source, line_ids, status, is_inquiry, is_answered, amount_minor,
            taken_minor, currency, fee_minor, fee_currency, is_waiting, opened_at, closed_at)
        select gen_random_uuid(), paid.operation_id, paid.provider_id, 'line', '{}', 'voided', false, false, paid.amount_minor, 0,
               paid.currency, 0, paid.currency, false, clock_timestamp(), clock_timestamp()
         where not exists (select from tekil.dispute d where d.operation_id = paid.operation_id)
           and exists (select from tekil.released_chargeback c where c.operation_id = paid.operation_id);
        insert into tekil.dispute_posting
        select tekil.clearing_id('chargeback', c.line_id::text),
               (select d.dispute_id from tekil.dispute d where d.operation_id = c.operation_id order by c.line_id <> all (d.line_ids) limit 1),
               paid.provider_id, paid.currency, c.account_minor + c.suspense_minor, c.suspense_minor, 0
          from tekil.released_chargeback c where c.operation_id = paid.operation_id;
        update tekil.dispute d set is_waiting = true
         where d.dispute_id in (select x.dispute_id from tekil.dispute_differences(paid) x where x.amount_minor <> 0 or x.fee_minor <> 0);
        perform tekil.follow_chargebacks(array[paid.operation_id]);
    end loop;
    drop table tekil.released_chargeback;
end
$$;
