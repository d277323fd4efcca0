-- Payouts and deposits that are the same money by a rule; is_sure: nothing else is, else it is only proposed.
do $$
begin
    if to_regtype('tekil.payout_fit') is null then
        create type tekil.payout_fit as (payouts uuid[], deposits bigint[], rule text, is_sure boolean);
    end if;
end
$$;
