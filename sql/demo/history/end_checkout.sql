-- Reports to the engine $3 that the checkout $1 was paid with the bank's response $2, or without one that its page expired.
select count(*)
  from tekil.finish_operations(array[$1::uuid], '{-1}', '{null}', array[case when $2::text is null then 'lapsed' else 'captured' end],
           array[$2::text::jsonb ->> 'providerReference'], '{null}', '{200}', array[$2::text], $3::uuid, '{t}')
