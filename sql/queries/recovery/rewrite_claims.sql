-- Accepts remembered claims again after lost commits. See tekil.rewrite_claims.
-- parameters: id[] age_ms[] outcome[] reference[] code[] instance
select tekil.rewrite_claims(:id::uuid[], :age_ms::bigint[], :outcome::text[], :reference::text[], :code::text[], :instance)
