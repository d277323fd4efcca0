-- Which of these identities ($2, $3; places count from 1) a provider's ($1) files stored before the profiles were corrected.
select g.place, f.file_id, f.consequences = 'held'
  from unnest($2::uuid[], $3::int[]) with ordinality as g (line_key, occurrence, place)
 cross join lateral (select x.file_id from tekil.settlement_line x
                      where x.provider_id = $1 and x.line_key = g.line_key and x.occurrence = g.occurrence offset 0) l
  join tekil.settlement_file f on f.file_id = l.file_id and f.has_schema27_identity
