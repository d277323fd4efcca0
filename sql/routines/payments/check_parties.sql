-- needs: payments/has_parties ledger/account_row
-- Trigger on tekil.payment, in place of foreign keys: its merchant, provider and accounts exist, in its currency.
create or replace function tekil.check_parties() returns trigger
    language plpgsql
    set search_path = pg_catalog, pg_temp
as $$
begin
    if tg_op = 'UPDATE' then
        if tekil.has_parties(new) then
            return null;
        end if;
    elsif not exists (select from fresh n group by n.merchant_id, n.provider_id, n.collection_account_id, n.currency
                      having (select m.merchant_id from tekil.merchant m where m.merchant_id = n.merchant_id) is null
                          or (select v.provider_id from tekil.provider v where v.provider_id = n.provider_id) is null
                          or (select a.currency from tekil.account_row(n.collection_account_id) a) is distinct from n.currency
                          or bool_or((select a.currency from tekil.account_row(n.account_id) a) is distinct from n.currency)) then
        return null;
    end if;
    raise exception 'a payment names a merchant, a provider or an account in its currency that is not there' using errcode = '23503';
end
$$;
revoke all on function tekil.check_parties() from public;
