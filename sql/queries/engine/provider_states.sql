-- What this instance sees of its providers, for people.
-- parameters: instance provider[] breaker[] in_flight[] usual_ms[] cause[]
insert into tekil.provider_state (instance_id, provider_id, breaker, in_flight, usual_ms, cause, since, updated_at)
select :instance::uuid, i.provider_id, i.breaker, i.in_flight, i.usual_ms, i.cause, clock_timestamp(), clock_timestamp()
  from unnest(:provider::bigint[], :breaker::text[], :in_flight::int[], :usual_ms::int[], :cause::text[]) as i (provider_id, breaker,
    in_flight, usual_ms, cause)
    on conflict (instance_id, provider_id) do update
       set breaker = excluded.breaker, in_flight = excluded.in_flight, usual_ms = excluded.usual_ms, cause = excluded.cause,
           since = case when provider_state.breaker = excluded.breaker then provider_state.since else excluded.since end,
           updated_at = excluded.updated_at
