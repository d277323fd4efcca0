-- needs: clearing/report/line_claim clearing/posting/posted_leg withdrawals/withdrawn_minor
-- The open clearing items of these withdrawals: what is posted for each, less what reports list or the bank account has paid.
create or replace function tekil.withdrawal_clearing_items(ids uuid[]) returns setof tekil.clearing_open_item
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
declare
    result tekil.clearing_open_item; -- a column that a later release adds stays null
begin
    for result in
    select w.withdrawal_id, w.provider_id, m.currency, 'withdrawal', w.reference, sum(m.amount_minor)::bigint, coalesce(w.completed_at, w.created_at)
      from (select distinct x from unnest(ids) x) i (withdrawal_id)
     cross join lateral (select * from tekil.withdrawal x where x.withdrawal_id = i.withdrawal_id offset 0) w
     cross join lateral (
         select w.currency, -tekil.withdrawn_minor(w.withdrawal_id) as amount_minor
         union all
         select c.currency, -c.amount_minor from tekil.settlement_line l
          cross join lateral (select x.currency, x.amount_minor from tekil.line_claim x where x.line_id = l.line_id
                              union all
                              select x.currency, x.added_minor from tekil.clearing_line x where x.line_id = l.line_id and l.kind <> 'payout' offset 0) c
          where l.withdrawal_id = w.withdrawal_id
         union all
         select p.currency, -p.amount_minor from tekil.posted_leg p where p.withdrawal_id = w.withdrawal_id and p.part = 'bank_entry') m
     group by w.withdrawal_id, w.provider_id, m.currency, w.reference, w.completed_at, w.created_at having sum(m.amount_minor) <> 0
    loop
        return next result;
    end loop;
end
$$;
revoke all on function tekil.withdrawal_clearing_items from public, tekil_engine; -- release 0.3.0 granted it
