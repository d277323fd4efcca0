-- needs: reports/report_row payments/announce_payment stages/provider_deadline operations/key_response
-- Takes from a report what changes no status: a hold's later deadline, or a saved card. The caller holds the payment.
create or replace function tekil.refresh_stage(judged tekil.report_row, detail jsonb, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    id constant uuid := judged.owner_id;
    until timestamptz;
begin
    if detail ? 'method' and judged.state not in ('Failed', 'Released', 'Reversed', 'PaidLate')
       and (select s.saves_method and s.saved_method is null and s.return_url <> '' -- erasure empties that
              from tekil.staged_payment s where s.payment_id = id) then
        -- These responses were derived from the payment so far, and must keep their bytes. A checkout's follows its payment.
        update tekil.idempotency_record r set response_body = tekil.staged_json(id)
         where judged.state = 'Completed' and r.response_status <> 202 and r.response_body is null
           and r.operation_id = any (array(select s.operation_id from tekil.payment_step s where s.payment_id = id));
        update tekil.staged_payment s set saved_method = detail ->> 'method' where s.payment_id = id;
        perform tekil.announce_payment(id, 'Updated', moment) where judged.state = 'Completed';
    end if;
    if (judged.report, judged.verdict) = ('extended', 'apply') then
        until := tekil.provider_deadline(detail ->> 'until', null);
        perform tekil.end_operations('{}', null, null, moment, moves => array[row (id, 'extended', 'Authorized', null, null, null, null, until,
            until - least(interval '24 hours', (until - moment) / 2), null, null, null, false)::tekil.stage_move]);
        perform tekil.announce_payment(id, 'Updated', moment);
    end if;
end
$$;
revoke all on function tekil.refresh_stage from public;
grant execute on function tekil.refresh_stage to tekil_engine;
