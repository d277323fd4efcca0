-- needs: operations/key_response
-- What accept did with these claims, according to their records: accepted | declined (with the response) | lost (the lease).
create or replace function tekil.stored_acceptance(operation_ids uuid[], lease_epochs bigint[])
    returns table (operation_id uuid, outcome text, response_status smallint, response_body text, has_record boolean)
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return query
    select i.operation_id, case when r.status = 'Failed' then 'declined'
                                when r.status = 'Processing' and r.lease_epoch = i.lease_epoch then 'accepted' else 'lost' end,
           r.response_status, r.response_body, r.operation_id is not null
      from unnest(operation_ids, lease_epochs) as i (operation_id, lease_epoch)
      left join tekil.key_response r on r.operation_id = i.operation_id;
end
$$;
revoke all on function tekil.stored_acceptance from public;
grant execute on function tekil.stored_acceptance to tekil_engine;
