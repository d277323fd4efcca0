-- needs: reports/report_row stages/move_of payments/announce_payment
-- Records a failed attempt on a page (detail lastDeclineCode), after which a pending payment awaits its customer again. A page that has
-- ended is watched for as long as a payment on it is pending. The caller holds the payment.
create or replace function tekil.follow_page(judged tekil.report_row, detail jsonb, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    id constant uuid := judged.owner_id;
begin
    if judged.state = 'Failed' then -- it may yet become a late charge
        update tekil.staged_payment s set inquiry_at = least(s.inquiry_at, moment + interval '1 hour')
         where s.payment_id = id and judged.report = 'pending' and moment < s.page_expires_at + interval '30 days';
    elsif judged.state = 'AwaitingCustomer' and detail ? 'lastDeclineCode' then
        update tekil.staged_payment s set last_decline_code = detail ->> 'lastDeclineCode'
         where s.payment_id = id and s.last_decline_code is distinct from detail ->> 'lastDeclineCode';
        if judged.report <> 'awaiting' then
            return;
        elsif (select s.doubt from tekil.staged_payment s where s.payment_id = id) = 'pending' then
            update tekil.staged_payment s set doubt = null where s.payment_id = id;
            perform tekil.end_operations('{}', null, null, moment, moves => array[tekil.move_of(id, 'declined')]);
        end if;
        if found then
            perform tekil.announce_payment(id, 'Updated', moment);
        end if;
    end if;
end
$$;
revoke all on function tekil.follow_page from public;
grant execute on function tekil.follow_page to tekil_engine;
