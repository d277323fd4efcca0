-- The member providerError of a payment, refund or withdrawal, after a comma; null if its provider has explained no refusal.
create or replace function tekil.provider_error_json(id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select ',"providerError":' || nullif(json_strip_nulls(json_build_object('code', e.code, 'message', e.message,
                       'parameter', e.parameter, 'requestId', e.request_id))::text, '{}')
              from tekil.provider_error e where e.object_id = id);
end
$$;
revoke all on function tekil.provider_error_json from public;
grant execute on function tekil.provider_error_json to tekil_engine;
