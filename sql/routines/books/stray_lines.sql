-- A stray line names no operation, but claims an amount of its clearing account, so it is an open item. Triggers list
-- them in tekil.stray_line, because at a shared provider all of the other system's lines name no operation either.

-- Whether a line should name a payment or a withdrawal, and does not. One expression, so that statements inline it.
create or replace function tekil.is_nameless(kind text, payment uuid, withdrawal uuid) returns boolean
    language sql immutable parallel safe
    return payment is null and kind in ('sale', 'refund', 'refund_reversal', 'chargeback')
        or payment is null and kind in ('capture_reversal', 'void', 'chargeback_reversal')
        or withdrawal is null and kind in ('withdrawal', 'withdrawal_return');

-- Each stray line, with what it claims in each currency.
create or replace view tekil.stray_claim as
select l.provider_id, l.line_id, l.file_id, l.provider_ref, c.currency, c.amount_minor
  from (select s.line_id from tekil.stray_line s
        union
        select x.line_id from tekil.settlement_line x
         where (select tekil.is_backfilling('list_stray_lines'))
           and tekil.is_nameless(x.kind, x.payment_id, x.withdrawal_id)) n
 cross join lateral (select * from tekil.settlement_line x where x.line_id = n.line_id offset 0) l
 cross join lateral (select x.currency, sum(x.amount_minor) as amount_minor from tekil.line_claim x
                      where x.line_id = n.line_id group by x.currency) c
 where tekil.is_nameless(l.kind, l.payment_id, l.withdrawal_id) and c.amount_minor <> 0;

-- Lists those of these nameless lines that claim an amount, and removes the others.
create or replace function tekil.list_stray_lines(line_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
begin
    -- Of two transactions that change a line's claim, the later one must see both changes.
    perform from tekil.clearing_line c where c.line_id = any (line_ids) order by c.line_id for no key update;
    delete from tekil.stray_line s where s.line_id = any (line_ids);
    insert into tekil.stray_line (line_id)
    select i.line_id from unnest(line_ids) i (line_id)
     where exists (select from tekil.line_claim c where c.line_id = i.line_id
                    group by c.currency having sum(c.amount_minor) <> 0)
        on conflict do nothing;
end
$$;

-- A posting can end a line's claim, or renew it.
create or replace function tekil.follow_line_postings() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    nameless constant bigint[] := array(
        select l.line_id from added p
         cross join lateral (select * from tekil.settlement_line x where x.line_id = p.line_id offset 0) l
         where p.part <> 'fee' and tekil.is_nameless(l.kind, l.payment_id, l.withdrawal_id));
begin
    perform tekil.list_stray_lines(nameless) where cardinality(nameless) > 0;
    return null;
end
$$;
create or replace trigger stray_lines after insert on tekil.settlement_posting
    referencing new table as added for each statement execute function tekil.follow_line_postings();
