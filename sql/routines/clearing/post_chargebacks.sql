-- needs: clearing/clearing_id ledger/reserve ledger/move_accounts ledger/lock_for_posting ledger/system_account ledger/account_balance settlement/files/told_elsewhere cases/open_subject_cases
-- Posts the chargebacks of token payments among these lines, once each: debit the account that the payment credited, credit
-- clearing. Suspense bears a shortfall, with a case, and is repaid first by a reversal. Returns the lines that are posted.
-- A reversal is posted only once its chargeback is, whichever file comes first.
-- A line in another currency, or of a payment with a second charge or a booked chargeback, is left to an operator.
-- The caller holds the payments.
create or replace function tekil.post_chargebacks(line_ids bigint[], instance uuid) returns bigint[]
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
declare
    line record;
    id uuid;
    from_account bigint;
    from_suspense bigint;
    effects tekil.effect_row[];
    apart bigint[];
    moment timestamptz;
begin
    for line in
        select l.line_id, -l.amount_minor as taken, l.currency, p.operation_id, p.account_id as clearing, p.collection_account_id as credited
          from tekil.settlement_line l
          join tekil.payment p on p.operation_id = l.payment_id and p.source <> 'account' and p.status = 'Completed' and p.currency = l.currency
         where l.payment_id = any (array(select x.payment_id from tekil.settlement_line x where x.line_id = any (line_ids)))
           and (l.kind = 'chargeback' and l.line_id = any (line_ids) or l.kind = 'chargeback_reversal')
           and l.is_booked and l.amount_minor <> 0
           and (select f.consequences <> 'held' from tekil.settlement_file f where f.file_id = l.file_id)
           and not exists (select from tekil.told_elsewhere(l))
           and not exists (select from tekil.clearing_chargeback c where c.line_id = l.line_id)
           and not exists (select from tekil.case_booking b where b.operation_id = p.operation_id and b.kind = 'chargeback')
           and not exists (select from tekil.reconciliation_case c where c.operation_id = p.operation_id and c.kind = 'duplicate_charge')
         order by l.amount_minor > 0, l.line_id
    loop
        continue when line.taken + (select coalesce(sum(c.account_minor + c.suspense_minor), 0) from tekil.clearing_chargeback c
                                     where c.operation_id = line.operation_id) < 0;
        id := tekil.clearing_id('chargeback', line.line_id::text);
        select case when b.status <> 'open' then 0
                    when line.taken > 0 then least(line.taken, b.available_minor)
                    else least(0, line.taken + greatest(0, (select sum(c.suspense_minor) from tekil.clearing_chargeback c
                                                             where c.operation_id = line.operation_id))) end
          into from_account from tekil.account_balance b where b.account_id = line.credited;
        from_suspense := line.taken - from_account;
        effects := array(
            select row (id, 'entry', row_number() over (order by e.amount_minor), e.account_id, e.amount_minor, line.currency, null)::tekil.effect_row
              from (values (line.credited, -from_account), (line.clearing, line.taken),
                           (case when from_suspense <> 0 then tekil.system_account('suspense', line.currency, null) end, -from_suspense))
                   e (account_id, amount_minor)
             where e.amount_minor <> 0);
        apart := tekil.lock_for_posting(effects);
        moment := clock_timestamp();
        if from_account > 0 and not tekil.reserve(line.credited, null, from_account) then
            raise exception 'the balance of account % changed meanwhile', line.credited using errcode = '40001';
        end if;
        perform tekil.move_accounts(array(select e from unnest(effects) e where e.account_id <> line.credited or from_account < 0), apart, moment);
        insert into tekil.ledger_transaction (transaction_id, kind, operation_id, posted_by, posted_at)
        values (id, 'chargeback', line.operation_id, 'engine ' || instance, moment);
        insert into tekil.ledger_entry (transaction_id, line, account_id, amount_minor, currency, posted_at)
        select id, e.line, e.account_id, e.amount_minor, e.currency, moment from unnest(effects) e;
        insert into tekil.clearing_chargeback values (line.line_id, line.operation_id, from_account, from_suspense);
        if from_suspense > 0 then
            perform tekil.open_subject_cases('{chargeback_shortfall}', array[line.operation_id], array[line.operation_id], array[line.line_id],
                array['line ' || line.line_id], array[jsonb_build_object('lineId', line.line_id, 'amountMinor', -line.taken,
                    'atRiskMinor', from_suspense, 'currency', line.currency)], instance);
        end if;
        update tekil.reconciliation_case c
           set at_risk_minor = case when s.open_minor > 0 then s.open_minor else c.at_risk_minor end,
               state = case when s.open_minor > 0 then 'open' else 'resolved' end,
               resolved_at = case when s.open_minor <= 0 then moment end
          from (select sum(x.suspense_minor) as open_minor from tekil.clearing_chargeback x where x.operation_id = line.operation_id) s
         where c.kind = 'chargeback_shortfall' and c.subject = line.operation_id and c.state = 'open';
        -- The case of a chargeback that was reported before its payment completed.
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment
         where c.kind = 'chargeback' and c.operation_id = line.operation_id and c.state = 'open'
           and not exists (select from tekil.settlement_line l
                            where l.payment_id = line.operation_id and l.kind = 'chargeback' and l.is_booked
                              and not exists (select from tekil.clearing_chargeback x where x.line_id = l.line_id));
    end loop;
    return array(select c.line_id from tekil.clearing_chargeback c where c.line_id = any (line_ids));
end
$$;
revoke all on function tekil.post_chargebacks(bigint[], uuid) from public;
grant execute on function tekil.post_chargebacks(bigint[], uuid) to tekil_engine;
