-- Brings the data of earlier releases in line with today's routines, which a migration cannot call. It runs after them,
-- whenever its text has changed, so each statement must be safe to repeat.

-- Earlier releases dropped such a case from every list once its charge was posted.
select tekil.review_refunds_due(b.operation_id)
  from (select distinct x.operation_id from tekil.case_booking x where x.movement ~ '^(duplicate_charge|late_capture) ') b;

-- Earlier releases stored the whole payment as the money at risk.
select tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c where c.state = 'open' and c.operation_id is not null));

-- Earlier releases opened a case for unspent wallets.
update tekil.debt d set case_due_at = now()
  from tekil.account a
 where a.account_id = d.account_id and d.case_due_at is null
   and exists (select from tekil.provider v where v.payout_merchant_id = a.collection_of);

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

-- Operators of earlier releases; see tekil.keep_login_admin.
select tekil.keep_login_admin();

-- An upgraded database is covered from its migration on.
update tekil.server_state s set identity = tekil.server_identity()
 where s.identity is null and exists (select from tekil.engine_instance);

-- Earlier releases judged each line alone.
select tekil.close_offset_cases(array(
    select c.operation_id from tekil.reconciliation_case c
     where c.state = 'open' and c.kind in ('unexpected_refund', 'refund_contradicted')));

-- Earlier releases posted to suspense without a case.
select tekil.open_suspense_cases(a.account_id, '-infinity') from tekil.account a where a.kind = 'system' and a.purpose = 'suspense';
