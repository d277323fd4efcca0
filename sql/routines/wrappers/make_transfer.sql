-- needs: transfers/make_transfers
-- tekil.make_transfers as engines of schema 82 call it.
create or replace function tekil.make_transfer(merchant bigint, key text, id uuid, version smallint, hash bytea, reference text, source bigint,
    target bigint, amount_minor bigint, currency text, description text, metadata text, instance uuid,
    out outcome text, out first_id uuid, out response_status smallint, out body text)
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    select t.outcome, t.first_id, t.response_status, t.body into outcome, first_id, response_status, body
      from tekil.make_transfers(array[row (merchant, key, id, 'transfer', null, version, hash, source, null, null, null, reference, false,
          amount_minor, currency, description, null, null, target, null, null, metadata)::tekil.claim_row], instance) t;
end
$$;
revoke all on function tekil.make_transfer from public;
grant execute on function tekil.make_transfer to tekil_engine;
