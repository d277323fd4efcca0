-- Accepts remembered claims again after lost commits. See tekil.rewrite_claims.
select tekil.rewrite_claims($1::uuid[], $2::bigint[], $3::text[], $4::text[], $5::text[], $6)
