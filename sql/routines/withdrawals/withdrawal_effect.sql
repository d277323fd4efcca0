-- needs: ledger/effect_row
-- What a withdrawal's end posts. If it was paid: debit the account, credit the provider's clearing account.
create or replace function tekil.withdrawal_effect(w tekil.withdrawal, is_paid boolean) returns tekil.effect_row[]
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select array[row (w.withdrawal_id, 'reservation', null, w.account_id, w.amount_minor, w.currency,
                              case when is_paid then 'Finalized' else 'Released' end)::tekil.effect_row]
                || case when is_paid then array[
                       row (w.withdrawal_id, 'entry', 1, w.account_id, -w.amount_minor, w.currency, null)::tekil.effect_row,
                       row (w.withdrawal_id, 'entry', 2, a.account_id, w.amount_minor, w.currency, null)::tekil.effect_row] else '{}' end
              from tekil.account a
             where a.kind = 'system' and a.purpose = 'clearing' and a.currency = w.currency and a.provider_id = w.provider_id);
end
$$;
revoke all on function tekil.withdrawal_effect from public;
grant execute on function tekil.withdrawal_effect to tekil_engine;
