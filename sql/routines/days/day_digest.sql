-- SHA-256 of a day's period and stored figures, and of the previous day's digest.
create or replace function tekil.day_digest(of_day date, zone text, starts_at timestamptz, ends_at timestamptz) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select encode(sha256(convert_to(jsonb_build_array('tekil-day-1', of_day, zone,
               (extract(epoch from starts_at) * 1000000)::bigint, (extract(epoch from ends_at) * 1000000)::bigint,
               (select d.digest from tekil.closed_day d where d.day = of_day - 1),
               (select jsonb_agg(jsonb_build_array(b.account_code, b.currency, b.account_name, b.opening_minor, b.debit_minor, b.credit_minor)
                                 order by b.account_code collate "C", b.currency collate "C") from tekil.day_balance b where b.day = of_day),
               (select jsonb_agg(jsonb_build_array(p.kind, p.account_code, p.currency, p.is_credit, p.entries, p.amount_minor, p.checksum)
                                 order by p.kind collate "C", p.account_code collate "C", p.currency collate "C", p.is_credit)
                  from tekil.day_posting p where p.day = of_day))::text, 'UTF8')), 'hex')
$$;
revoke all on function tekil.day_digest(date, text, timestamptz, timestamptz) from public;
