-- needs: console/reconciliation/due_day
-- The days of each bank account that statements tell of without a gap, from a day on. Two statements have none between them where the
-- later one begins by the next business day, tells some of the earlier one's entries again, or opens with the balance that the earlier
-- one closed with.
create or replace function tekil.statement_cover(since date)
    returns table (account text, currency text, first_on date, last_on date)
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    with ordered as (
        select s.*, max(s.last_on) over before as until, lag(s.closing_minor) over in_turn as closed_with
          from tekil.statement_span s
          join tekil.settlement_file f on f.file_id = s.file_id and f.state = 'imported' and f.consequences <> 'held'
         where s.last_on >= since - 100 -- the last one before that day may be of a quiet time
        window in_turn as (partition by s.account, s.currency order by s.first_on, s.last_on, s.file_id, s.member_no),
               before as (partition by s.account, s.currency order by s.first_on, s.last_on, s.file_id, s.member_no
                          rows between unbounded preceding and 1 preceding)),
    parted as (
        select o.*, sum(case when o.is_joined or o.opening_minor = o.closed_with or o.first_on <= console.due_day(o.until, 1)
                             then 0 else 1 end)
                        over (partition by o.account, o.currency order by o.first_on, o.last_on, o.file_id, o.member_no) as part
          from ordered o)
    select p.account, p.currency, min(p.first_on), max(p.last_on) from parted p group by p.account, p.currency, p.part
$$;
revoke all on function tekil.statement_cover(date) from public;
