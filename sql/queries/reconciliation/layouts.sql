-- The questions that tables raise about their layout. See sql/routines/reconciliation/files/layouts.sql.

-- name: open_questions
-- The places, from 1, of the questions ($3) that are not confirmed for a provider ($1) and a profile ($2), and whether
-- such a file is imported all the same.
select g.place, (select tekil.is_layout_tolerated($1::bigint, $2::text))
  from unnest($3::text[]) with ordinality as g (question, place)
 where not exists (select from tekil.confirmed_layout c
                    where c.provider_id = $1::bigint and c.profile = $2::text and c.question = g.question)
 order by g.place

-- name: store_questions
-- Stores a file's open questions, as confirmed if $6 says by whom. See tekil.store_layout_questions.
select tekil.store_layout_questions($1::bigint, $2::text, $3::text[], $4::text[], $5::text[], $6::text)
