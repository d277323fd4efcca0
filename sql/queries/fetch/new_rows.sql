-- The places, from 0, of the digests ($2) that were not fetched before. A refetch ($3) also takes those whose file was voided or
-- has rejected rows.
select d.place - 1
  from unnest($2::bytea[]) with ordinality d (digest, place)
  left join lateral (select r.digest, r.file_id from tekil.fetched_row r where r.provider_id = $1 and r.digest = d.digest offset 0) r on true
 where r.digest is null
    or $3::boolean and (select f.state = 'imported' and f.rejected_count = 0 from tekil.settlement_file f where f.file_id = r.file_id) is not true
 order by d.place
