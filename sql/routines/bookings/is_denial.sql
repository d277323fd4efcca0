-- Whether the facts of a case say that the provider did not execute the operation after all.
create or replace function tekil.is_denial(facts jsonb) returns boolean
    language sql immutable parallel safe
    return (facts ->> 'proof' in ('declined', 'refused', 'lapsed') or facts ->> 'proof' = 'canceled' and facts ? 'cancellationId') is true;
revoke all on function tekil.is_denial from public;
grant execute on function tekil.is_denial to tekil_engine;
