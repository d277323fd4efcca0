-- Applies a setup change as the owner. See tekil.change_setup_as_owner.
select tekil.change_setup_as_owner($1, $2, $3::bigint, $4::jsonb, decode(nullif($5, ''), 'hex'), $6)::text
