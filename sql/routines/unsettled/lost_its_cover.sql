-- needs: unsettled/pays_merchant unsettled/settled_money
-- Whether a chargeback, a refund or a reserve has taken the settled money of a withdrawal that waited for approval, at a merchant who
-- may withdraw only that. Later transfers do not count, because their recipients wait instead.
create or replace function tekil.lost_its_cover(w tekil.withdrawal) returns boolean
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    return (select s.total_minor < 0 or s.amount_minor < (
                       select coalesce(sum(e.amount_minor), 0) from tekil.ledger_entry e
                        where e.account_id = w.account_id and e.posted_at >= w.created_at and e.amount_minor < 0
                          and (select t.kind from tekil.ledger_transaction t where t.transaction_id = e.transaction_id) in ('transfer', 'charge'))
              from tekil.settled_money(w.merchant_id, w.currency, array[w.account_id], not tekil.pays_merchant(w.provider_id, w.merchant_id)) s) is true;
end
$$;
revoke all on function tekil.lost_its_cover from public;
grant execute on function tekil.lost_its_cover to tekil_engine;
