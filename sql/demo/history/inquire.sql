-- Reports to the engine $3 the banks' responses $2 to the status inquiries about the Unknown payments $1.
select count(*)
  from (select array_agg(i.operation_id) as ids, array_agg(-1::bigint) as epochs, array_agg(null::int) as attempts,
               array_agg(i.response::jsonb ->> 'status') as proofs, array_agg(i.response::jsonb ->> 'providerReference') as refs,
               array_agg(i.response::jsonb ->> 'declineCode') as codes, array_agg(200) as statuses, array_agg(i.response) as responses,
               array_agg(true) as asked
          from unnest($1::uuid[], $2::text[]) i (operation_id, response)) b,
       tekil.finish_operations(b.ids, b.epochs, b.attempts, b.proofs, b.refs, b.codes, b.statuses, b.responses, $3::uuid, b.asked)
