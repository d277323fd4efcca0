-- Matches one portion of a staged file's lines. See tekil.match_named_lines.
select what, name, times from tekil.match_named_lines($1, $2::text::bigint[], $3::text::uuid[], $4::text::uuid[])
