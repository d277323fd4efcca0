-- An outcome of tekil.finish_operations as the provider protocol names it for this kind.
create or replace function tekil.outcome_name(kind text, outcome text) returns text
    language sql immutable parallel safe
    return case when outcome <> 'captured' then outcome when kind = 'refund' then 'refunded' when kind = 'cancellation' then 'canceled'
                when kind = 'withdrawal' then 'paid' else outcome end;
revoke all on function tekil.outcome_name from public;
grant execute on function tekil.outcome_name to tekil_engine;
