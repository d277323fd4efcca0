-- The verdict for a line about a checkout that the line cannot decide, or null.
-- Stripe lists a direct debit as soon as it is started, and lists a void if it fails.
create or replace function tekil.page_verdict(paid tekil.payment, l tekil.settlement_line, tries int) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select case
                when s.may_be_delayed and paid.completed_at is null and not s.is_manual and s.doubt is distinct from 'amount_mismatch'
                    then case when tries < 3 then 'ask' else 'wait' end
                when s.may_be_delayed and paid.decline_code is not null and l.kind = 'sale' and paid.completed_at > clock_timestamp() - interval '7 days'
                     and not exists (select from tekil.settlement_line v where v.payment_id = paid.operation_id and v.kind = 'void') then 'wait' end
              from tekil.staged_payment s where s.payment_id = paid.operation_id and l.kind in ('sale', 'void'));
end
$$;
revoke all on function tekil.page_verdict from public;
grant execute on function tekil.page_verdict to tekil_engine;
