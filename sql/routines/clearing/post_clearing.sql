-- needs: posting/post ledger/system_account
-- Posts one transaction per id: debit the system account of `purpose`, credit the provider's clearing account. A negative
-- amount posts the reverse.
create or replace function tekil.post_clearing(kind text, purpose text, provider_id bigint, ids uuid[], payment_ids uuid[],
    amounts bigint[], currencies text[], posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    effects tekil.effect_row[];
begin
    with accounts as materialized (
        select c.currency, tekil.system_account(purpose, c.currency, null) as debited,
               tekil.system_account('clearing', c.currency, provider_id) as credited
          from (select distinct x from unnest(currencies) x order by x) c (currency))
    select array_agg(row (i.id, 'entry', e.line, e.account_id, e.amount_minor, i.currency, null)::tekil.effect_row) into effects
      from unnest(ids, amounts, currencies) i (id, amount_minor, currency)
      join accounts a on a.currency = i.currency
     cross join lateral (values (1, a.debited, -i.amount_minor), (2, a.credited, i.amount_minor)) e (line, account_id, amount_minor);
    -- A dispute holds the clearing account before it posts a fee, so that account comes first here too.
    perform from tekil.account a where a.purpose = 'clearing' and a.account_id in (select e.account_id from unnest(effects) e)
      order by a.account_id for no key update;
    perform tekil.post(array(select row (i.id, kind, i.payment_id, null, posted_by)::tekil.transaction_row from unnest(ids, payment_ids) i (id, payment_id)),
                       effects, clock_timestamp());
end
$$;
revoke all on function tekil.post_clearing(text, text, bigint, uuid[], uuid[], bigint[], text[], text) from public;
