-- needs: operations/finish_row operations/key_response versions/provider_error_json versions/with_members
-- Keeps why providers refused these operations, whose records have just been closed. A merchant with API version 2 gets it in the
-- stored response too. `details` has the member `error`, except for a stored response that was classified again.
create or replace function tekil.keep_provider_errors(decided tekil.finish_row[], details text[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    refusal record;
begin
    for refusal in
        select d.operation_id, d.code, details[d.arrival]::jsonb -> 'error' as error,
               coalesce((select s.payment_id from tekil.payment_step s where s.operation_id = d.operation_id), d.operation_id) as object_id,
               (select m.api_version from tekil.merchant m where m.merchant_id = d.merchant_id)
          from unnest(decided) d where d.outcome = 'refused' and d.becomes = 'Failed'
    loop
        insert into tekil.provider_error
        values (refusal.object_id, substring(refusal.code from '^refused_(.+)'), refusal.error ->> 'message', refusal.error ->> 'parameter',
                refusal.error ->> 'requestId')
        on conflict (object_id) do update
           set code = excluded.code, message = excluded.message, parameter = excluded.parameter, request_id = excluded.request_id;
        update tekil.idempotency_record r
           set response_body = tekil.with_members((select k.response_body from tekil.key_response k where k.operation_id = r.operation_id), member)
          from tekil.provider_error_json(refusal.object_id) member
         where r.operation_id = refusal.operation_id and r.response_status = 402 and refusal.api_version > 1 and member is not null;
    end loop;
end
$$;
revoke all on function tekil.keep_provider_errors from public;
grant execute on function tekil.keep_provider_errors to tekil_engine;
