-- Books the banks' responses to the payments in $1. A payment without a response in $2 becomes Unknown.
select count(*)
  from (select array_agg(i.operation_id) as ids, array_agg(1::bigint) as epochs, array_agg(1) as attempts,
               array_agg(case when i.response is null then 'unknown' else i.response::jsonb ->> 'status' end) as proofs,
               array_agg(i.response::jsonb ->> 'providerReference') as refs,
               array_agg(case when i.response is null then 'no_answer' else i.response::jsonb ->> 'declineCode' end) as codes,
               array_agg(case when i.response is not null then 201 end) as statuses, array_agg(i.response) as responses,
               array_agg(false) as never, array_agg(0::bigint) as sent_after_us
          from unnest($1::uuid[], $2::text[]) i (operation_id, response)) b,
       tekil.finish_operations(b.ids, b.epochs, b.attempts, b.proofs, b.refs, b.codes, b.statuses, b.responses, $3::uuid, b.never,
           b.sent_after_us, b.never)
