-- Validates or applies the guided setup. See tekil.first_setup.
select tekil.first_setup($1::jsonb, $2, $3)::text
