-- Retries messages that cannot be published after 0.5, 1, 2 and 4 s, then parks them. Returns the parked ones.
with failed as (
    update tekil.outbox_message m
       set tries = m.tries + 1, last_error = i.error, state = case when m.tries < 4 then 'pending' else 'parked' end,
           next_at = clock_timestamp() + case when m.tries < 4 then interval '0.5 seconds' * 2 ^ m.tries else '0' end
      from unnest($1::uuid[], $2::int[], $3::text[]) as i (operation_id, sequence, error)
     cross join lateral (select x.ctid from tekil.outbox_message x
                          where x.operation_id = i.operation_id and x.sequence = i.sequence offset 0) r
     where m.ctid = r.ctid
    returning tekil.message_id(m.operation_id, m.sequence, m.kind, m.body) as id, m.state, m.last_error)
select f.id, f.last_error from failed f where f.state = 'parked'
