-- needs: holds/release_hold disputes/run_dispute_entry disputes/contradicted_disputes corrections/correct_case cost/review_refunds_due actions/action_run bookings/booking_effect bookings/record_booked_refund bookings/review_cases ledger/system_account bookings/preview_booking debts/post_or_owe
-- Posts an approved book_difference and closes its case, along with any case that reports the same movements.
create or replace function tekil.run_booking(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    c tekil.reconciliation_case;
    booking record;
    m tekil.movement;
    accounts bigint[];
    id uuid;
begin
    select * into c from tekil.reconciliation_case x where x.case_id = held.object_id::bigint;
    if c.kind = 'dispute_contradicted' then
        select d.amount_minor, d.entry into held.amount_minor, held.evidence from tekil.contradicted_disputes(c) d limit 1;
        return tekil.run_dispute_entry(held, posted_by);
    end if;
    perform tekil.release_hold(c.case_id);
    -- One snapshot for the postings and the approved entries, because balances and other cases are not locked yet.
    for booking in
        select b.*, (select (tekil.preview_booking(held.object_id, null)).effect = held.effect - 'contraryEvidence' - 'isRetracted') as is_approved,
               (select count(*) + 1 from tekil.case_booking x where x.provider_id = c.provider_id and x.movement = (b.m).movement)
                   + row_number() over (partition by (b.m).movement) - 1 as sequence
          from tekil.booking_effect(c) b order by (b.m).line_id nulls last, (b.m).amount_minor < 0
    loop
        m := booking.m;
        accounts := array(select case when s.account ~ '^[0-9]' then s.account::bigint
                                      else tekil.system_account(s.account, m.currency, case s.account when 'clearing' then c.provider_id end) end
                            from unnest(array[booking.debit, booking.credit]) s (account));
        id := gen_random_uuid();
        if m.kind = 'reversal' then
            -- The provider's id for the refund is kept, so that later events and lines find it.
            if not exists (select from tekil.refund r where r.refund_id = m.refund_id)
               and not exists (select from tekil.payment p where p.operation_id = m.refund_id) then
                id := coalesce(m.refund_id, id);
            end if;
            m.refund_id := id;
        elsif m.kind <> 'refund_failure' then
            m.refund_id := null;
        end if;
        if not booking.is_approved then
            raise exception 'the case or an account changed while it was being booked' using errcode = 'P0001';
        end if;
        perform tekil.post_or_owe(id, m.kind, accounts[1], accounts[2], abs(m.amount_minor), posted_by, held.operation_id,
                                  coalesce(m.refund_id, held.operation_id, c.subject));
        if m.refund_id is not null then
            perform tekil.record_booked_refund(c, m, accounts[1], posted_by);
        end if;
        insert into tekil.case_booking (provider_id, movement, sequence, case_id, request_id, transaction_id, kind, operation_id,
            refund_id, line_id, reference, amount_minor, currency)
        values (c.provider_id, m.movement, booking.sequence, c.case_id, held.request_id, id, m.kind, held.operation_id,
            m.refund_id, m.line_id, m.reference, m.amount_minor, m.currency);
    end loop;
    if not found then
        return row ('stale', 'object_state', '{}')::tekil.action_run;
    end if;
    update tekil.reconciliation_case x set state = 'resolved', resolved_at = clock_timestamp() where x.case_id = c.case_id;
    perform tekil.correct_case(c.case_id, posted_by);
    perform tekil.review_cases(array(
        select x.case_id from tekil.reconciliation_case x
         where x.state = 'open' and x.provider_id = c.provider_id
           and (x.operation_id = c.operation_id or x.subject = c.subject or x.facts -> 'operationReference' = c.facts -> 'operationReference'
                or x.facts ->> 'providerReference' in (select b.reference from tekil.case_booking b where b.case_id = c.case_id))));
    perform tekil.review_refunds_due(held.operation_id);
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_booking(tekil.action_request, text) from public;
