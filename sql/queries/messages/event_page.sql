-- A page of a merchant's events. See tekil.event_page and listOf(), whose third column stays empty.
select p.body, p.place, null, p.problem from tekil.event_page($1, $2::jsonb, $3::bigint, $4::int, $5::int) p
