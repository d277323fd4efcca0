-- needs: console/version customers/customer_of customers/customer_edge customers/invoice_groups customers/wallet_events
-- A customer's history as one group for each invoice, transfer or withdrawal, from `start_us` on (null: from its end), back or forward
-- in time. The rows come in no order, and include at least the next `most`; null means all. In descending order of (sort_us, sort_key),
-- a heading is followed by its rows, oldest first. `rank` is heading, nested, or plain for the events of a wallet.
create function console.customer_invoices(anchor text, start_us bigint, goes_back boolean, most bigint)
    returns table (id text, sort_us bigint, sort_key text, rank text, kind text, at_us bigint, link text, status text,
                   amount_minor bigint, currency text, exponent int, reference text, idempotency_key text, detail text,
                   response_status int, times bigint)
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
    beyond_start bigint := 0;
    item record;
begin
    if c.customer_id is null then
        return;
    end if;
    loop
        -- A group has at least two rows.
        far := tekil.customer_edge(c, near, goes_back, coalesce(most / 2 + 1, 1000000000));
        for item in
            select g.*, u.exponent, row_number() over (partition by g.heading order by g.id <> g.heading, g.at, g.id) as place
              from tekil.invoice_groups(c, least(near, far), greatest(near, far)) g
              left join tekil.currency u on u.code = g.currency
        loop
            beyond_start := beyond_start + (item.sort_at <> start)::int;
            return query
            select item.id, (extract(epoch from item.sort_at) * 1000000)::bigint, item.heading || '#' || 9999999 - item.place,
                   case item.place when 1 then 'heading' else 'nested' end, item.kind,
                   (extract(epoch from item.at) * 1000000)::bigint, item.link, item.status, item.amount_minor, item.currency,
                   item.exponent::int, item.reference, item.idempotency_key, item.detail, item.response_status, item.times;
        end loop;
        exit when not isfinite(far) or beyond_start >= most;
        near := far + step;
    end loop;
    return query
    select e.id, (extract(epoch from e.at) * 1000000)::bigint, e.id, 'plain', e.kind, (extract(epoch from e.at) * 1000000)::bigint, e.link,
           e.status, e.amount_minor, e.currency, u.exponent::int, e.reference, e.idempotency_key, e.detail, null::int, null::bigint
      from tekil.wallet_events(c) e left join tekil.currency u on u.code = e.currency;
end
$$;
revoke all on function console.customer_invoices(text, bigint, boolean, bigint) from public;
grant execute on function console.customer_invoices(text, bigint, boolean, bigint) to tekil_support, tekil_auditor, tekil_admin;
