-- Whether an item's amount may include an instalment surcharge that its payment does not have yet. Only an inquiry reports that.
create or replace function tekil.may_have_surcharge(stage text, instalments int, other_refs jsonb) returns boolean
    language sql immutable
return (stage in ('AwaitingCustomer', 'Unknown') and instalments > 1 and other_refs ? 'itemRemainder') is true;
revoke all on function tekil.may_have_surcharge from public;
grant execute on function tekil.may_have_surcharge to tekil_engine;
