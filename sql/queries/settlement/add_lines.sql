-- Stores and matches one batch of lines. See tekil.add_settlement_lines.
select what, name, times
  from tekil.add_settlement_lines($1, $2, $3::uuid[], $4::int[], $5::uuid[], $6::bigint[], $7::bigint[], $8::text[], $9::text[],
       $10::boolean[], $11::bigint[], $12::text[], $13::bigint[], $14::text[], $15::boolean[], $16::bigint[], $17::text[],
       $18::bigint[], $19::text[], $20::uuid[], $21::text[], $22::text[], $23::text[], $24::text[], $25::text[], $26::int[],
       $27::int[], $28::bigint[], $29::text[], $30::text[], $31::text[], $32::int[], $33::date[], $34::jsonb[], $35::text)
