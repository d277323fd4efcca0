-- Why a payment cannot be captured or canceled now, or null: not_authorized | exceeds_authorized | not_cancelable |
-- page_not_cancelable | step_open (also while the payment is Unknown).
create or replace function tekil.step_refusal(paid tekil.payment, kind text, amount_minor bigint) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    cancels_pages boolean;
begin
    if paid.stage = 'AwaitingCustomer' then
        cancels_pages := (select k.cancels_pages from tekil.provider v join tekil.provider_kind k using (kind) where v.provider_id = paid.provider_id);
    end if;
    return case
        when paid.stage in ('Processing', 'Unknown') then 'step_open'
        when kind = 'capture' then case when paid.stage is distinct from 'Authorized' then 'not_authorized'
                                        when amount_minor not between 1 and paid.amount_minor then 'exceeds_authorized' end
        when paid.stage = 'Authorized' then null
        when paid.stage is distinct from 'AwaitingCustomer' then 'not_cancelable'
        when not cancels_pages then 'page_not_cancelable' end;
end
$$;
revoke all on function tekil.step_refusal from public;
grant execute on function tekil.step_refusal to tekil_engine;
