-- Notes the rows ($2) that a fetch has imported as a file ($3), and how many of them were rejected ($4).
with rejected as (
    update tekil.settlement_fetch f
       set rejected_at = clock_timestamp(),
           rejected_rows = $4::bigint + case when f.rejected_at > clock_timestamp() - interval '7 days' then f.rejected_rows else 0 end
     where f.provider_id = $1 and $4 > 0)
insert into tekil.fetched_row (provider_id, digest, file_id, fetched_at)
select distinct $1::bigint, d.digest, $3::bigint, statement_timestamp() from unnest($2::bytea[]) d (digest)
on conflict (provider_id, digest) do update set file_id = excluded.file_id, fetched_at = excluded.fetched_at
