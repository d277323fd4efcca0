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
        -- A page that cannot be closed is given up after a failed attempt. The shop may ask before the inquiry that follows the
        -- customer's return; the cancellation itself checks with the provider.
        select k.cancels_pages or s.last_decline_code is not null
               or (s.returned_at > clock_timestamp() - case when s.is_prompted then interval '1 minute' else '3 seconds' end) is true
          into cancels_pages
          from tekil.staged_payment s join tekil.provider v using (provider_id) join tekil.provider_kind k using (kind)
         where s.payment_id = paid.operation_id;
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
