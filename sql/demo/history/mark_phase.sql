-- Notes that the planned payments $1 to $2 have had their responses, and at the second call that they are done.
update plan p set answered_at = coalesce(p.answered_at, statement_timestamp()), done_at = statement_timestamp()
 where p.number between $1::int and $2::int
