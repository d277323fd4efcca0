-- needs: console/version customers/customer_of customers/customer_recent customers/customer_events customers/wallet_events
-- A customer's timeline from `start_us` on (null: from its end), back or forward in time. The rows come in no order, and include at
-- least the next `most` by sort_us; null means all. `anchor` is as for tekil.customer_of. `link` is the record that a row opens.
create function console.customer_timeline(anchor text, start_us bigint, goes_back boolean, most bigint)
    returns table (id text, kind text, sort_us bigint, at_us bigint, link text, status text, amount_minor bigint, currency text,
        exponent int, reference text, idempotency_key text, detail text)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    c constant tekil.customer := tekil.customer_of(anchor);
    step constant interval := case when goes_back then '-1 microsecond' else '1 microsecond' end;
    start constant timestamptz := coalesce(timestamptz 'epoch' + start_us * interval '1 microsecond',
                                           case when goes_back then 'infinity' else '-infinity' end::timestamptz);
    near timestamptz := start;
    far timestamptz;
    recent timestamptz;
    events tekil.customer_event[] := '{}';
begin
    if c.customer_id is null then
        return;
    end if;
    recent := tekil.customer_recent(c);
    loop
        far := tekil.customer_edge(c, near, goes_back, coalesce(most, 1000000000));
        events := events || array(select e from tekil.customer_events(c, least(near, far), greatest(near, far), recent) e);
        exit when not isfinite(far) or (select count(*) from unnest(events) e where e.sort_at <> start) >= most;
        near := far + step;
    end loop;
    return query
    select e.id, e.kind, (extract(epoch from e.sort_at) * 1000000)::bigint, (extract(epoch from e.at) * 1000000)::bigint, e.link, e.status,
           e.amount_minor, e.currency, u.exponent::int, e.reference, e.idempotency_key, e.detail
      from (select x.* from unnest(events) x
            union all
            select x.* from tekil.customer_payments(c, recent, 'infinity') p, tekil.payment_events(p.paid) x
            union all
            select x.* from tekil.wallet_events(c) x) e
      left join tekil.currency u on u.code = e.currency;
end
$$;
revoke all on function console.customer_timeline(text, bigint, boolean, bigint) from public;
grant execute on function console.customer_timeline(text, bigint, boolean, bigint) to tekil_support, tekil_auditor, tekil_admin;
