-- The next lines of a staged file that the provider's references name. See tekil.find_named_lines.
select last_id, consequence_ids, payment_ids, refund_ids from tekil.find_named_lines($1, $2::bigint, $3::bigint::int, $4::bigint::int)
