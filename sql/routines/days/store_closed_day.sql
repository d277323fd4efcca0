-- needs: days/account_class days/day_digest audit/write_audit
-- Stores one day from the sums of its close. The digest also goes to the audit log, which is sealed.
create or replace function tekil.store_closed_day(request uuid, of_day date, zone text, starts_at timestamptz, ends_at timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    day_digest text;
begin
    insert into tekil.day_posting
    select s.day, s.kind, s.account_code, s.currency, s.is_credit, s.entries, s.amount_minor, s.checksum
      from tekil.day_close_sum s where s.request_id = request and s.day = of_day;
    insert into tekil.day_balance
    select of_day, x.account_code, x.currency, concat_ws(' ', coalesce(c.name, 'Other'), v.name), sum(x.opening), sum(x.debit), sum(x.credit),
           sum(x.opening + x.credit - x.debit)
      from (select b.account_code, b.currency, b.closing_minor, 0, 0 from tekil.day_balance b where b.day = of_day - 1
            union all
            select s.account_code, s.currency, case when s.is_credit then s.amount_minor else -s.amount_minor end, 0, 0
              from tekil.day_close_sum s where s.request_id = request and s.day = '-infinity'
            union all
            select p.account_code, p.currency, 0, case when p.is_credit then 0 else p.amount_minor end,
                   case when p.is_credit then p.amount_minor else 0 end
              from tekil.day_posting p where p.day = of_day) x (account_code, currency, opening, debit, credit)
      left join tekil.account_class c on c.code = split_part(x.account_code, '-', 1)
      left join tekil.provider v on v.provider_id::text = split_part(x.account_code, '-', 2)
     group by x.account_code, x.currency, c.name, v.name having sum(x.opening) <> 0 or sum(x.debit + x.credit) <> 0;
    day_digest := tekil.day_digest(of_day, zone, starts_at, ends_at);
    insert into tekil.closed_day values (of_day, zone, starts_at, ends_at, request, clock_timestamp(), day_digest);
    perform tekil.write_audit('engine', null, 'engine', 'day.close', to_char(of_day, 'YYYY-MM-DD'), null,
        jsonb_build_object('requestId', request, 'timeZone', zone, 'digest', day_digest));
end
$$;
revoke all on function tekil.store_closed_day(uuid, date, text, timestamptz, timestamptz) from public;
