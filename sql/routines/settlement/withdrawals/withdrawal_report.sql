-- needs: settlement/withdrawals/withdrawal_line
-- What applied files, and `with_file`, list for a withdrawal in its currency. A movement that several files list counts once.
create or replace function tekil.withdrawal_report(w tekil.withdrawal, with_file bigint,
    out payments bigint, out paid_minor bigint, out returns bigint, out returned_minor bigint)
    language sql stable
    set search_path = pg_catalog
as $$
    with movement as (
        select distinct l.is_return, l.amount_minor, l.provider_ref,
               row_number() over (partition by l.file_id, l.is_return, l.amount_minor, l.provider_ref) as occurrence
          from tekil.withdrawal_line l
         where l.withdrawal_id = w.withdrawal_id and l.currency = w.currency
           and (l.file_id = with_file or (select f.consequences from tekil.settlement_file f where f.file_id = l.file_id) <> 'held'))
    select count(*) filter (where not m.is_return), (sum(m.amount_minor) filter (where not m.is_return))::bigint,
           count(*) filter (where m.is_return), (sum(m.amount_minor) filter (where m.is_return))::bigint
      from movement m
$$;
revoke all on function tekil.withdrawal_report from public;
grant execute on function tekil.withdrawal_report to tekil_engine;
