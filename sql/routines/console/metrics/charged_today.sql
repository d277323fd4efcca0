-- needs: console/version console/insights/insights
-- The completed payments of the ledger's current day, by currency. They come from the rollups of Insights, about 30 s behind.
create function console.charged_today() returns table (currency text, exponent int, payments bigint, amount_minor bigint)
    language sql stable security definer rows 5
    set search_path = pg_catalog
as $$
    select i.currency, i.exponent, i.completed, i.volume_minor
      from tekil.ledger_calendar c
     cross join lateral date_trunc('day', statement_timestamp() at time zone c.time_zone) d (midnight)
     cross join lateral console.insights(array[extract(epoch from d.midnight at time zone c.time_zone)::bigint],
                array[extract(epoch from (d.midnight + interval '1 day') at time zone c.time_zone)::bigint], '', '', '', '') i
     where c.only_row and i.completed > 0
$$;
revoke all on function console.charged_today() from public;
grant execute on function console.charged_today() to tekil_support, tekil_auditor, tekil_admin;
