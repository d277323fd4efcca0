-- The side on which an account of this purpose has a positive balance.
create or replace function tekil.normal_side(purpose text) returns text
    language sql immutable parallel safe
    return case when purpose in ('funding', 'clearing', 'loss', 'fees', 'bank', 'receivable', 'adjustments', 'reserve', 'merchant_bank', 'exchange')
                then 'debit' else 'credit' end;
revoke all on function tekil.normal_side from public;
grant execute on function tekil.normal_side to tekil_engine;
