-- needs: disputes/dispute_fee_purpose disputes/reported_disputes disputes/posts_disputes ledger/effect_preview
-- For previews: the entries that a payment's disputes would post with one more report, or without some lines.
create or replace function tekil.dispute_entries(paid tekil.payment, pending tekil.dispute_report, without_lines bigint[])
    returns tekil.effect_preview[]
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    with state as materialized (select array(select d from tekil.reported_disputes(paid, pending, without_lines) d) as after,
                                       array(select d from tekil.reported_disputes(paid) d) as before),
    change as (
        select d.currency, d.taken_minor * s.sign as taken, d.fee_currency, d.fee_minor * s.sign as fee
          from state, lateral (values (1, state.after), (-1, state.before)) s (sign, disputes), unnest(s.disputes) d),
    posting (place, account_id, purpose, minor, currency) as (
        select 1, (select a.account_id from tekil.account a where a.account_id = (paid).collection_account_id and a.status = 'open'), 'suspense',
               sum(c.taken), (paid).currency
          from change c where c.currency = (paid).currency and tekil.posts_disputes(paid, (select after from state))
        union all
        select 2, (select a.account_id from tekil.account a where (a.collection_of, a.currency, a.purpose) = ((paid).merchant_id, c.fee_currency, o.purpose)),
               o.purpose, sum(c.fee), c.fee_currency
          from change c, tekil.dispute_fee_purpose(paid, c.fee_currency) o (purpose) where (paid).source <> 'account' group by c.fee_currency, o.purpose)
    select array_agg(row (null, 'entry', e.line, e.account_id, e.minor, e.currency, null, jsonb_build_object('purpose', e.purpose))::tekil.effect_preview)
      from (select row_number() over (order by p.place, p.currency, s.minor) as line, s.account_id, s.purpose, s.minor, p.currency
              from posting p
             cross join lateral (values (p.account_id, p.purpose, -p.minor), (null, 'clearing', p.minor)) s (account_id, purpose, minor)
             where p.minor <> 0) e
$$;
revoke all on function tekil.dispute_entries(tekil.payment, tekil.dispute_report, bigint[]) from public;
