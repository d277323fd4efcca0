-- The commission that was agreed with a provider for a charge, in minor units. The fixed part is kept with the first instalment.
create or replace function tekil.agreed_fee(agreed tekil.provider, gross_minor numeric, instalment int, exponent int) returns bigint
    language sql immutable
    return round(gross_minor * (agreed).settlement_fee_percent / 100
                 + case when instalment <= 1 then (agreed).settlement_fee_fixed * 10::numeric ^ exponent else 0 end)::bigint;
revoke all on function tekil.agreed_fee from public;
grant execute on function tekil.agreed_fee to tekil_engine;
