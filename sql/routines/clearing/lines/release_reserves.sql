-- needs: clearing/posting/post_settlement clearing/clearing_id days/business_day
-- Returns one file's reserves whose stated day has come to clearing, and expects them at the bank as a payout of that day.
-- False if none is due.
create or replace function tekil.release_reserves(most int, posted_by text) returns boolean
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    today constant date := tekil.business_day(clock_timestamp());
    due record;
    id uuid;
    legs tekil.settlement_leg[];
begin
    select w.release_on, c.file_id, c.currency, c.provider_id into due
      from (select * from tekil.withheld_line x where x.release_on <= today order by x.release_on limit 1) w
      join tekil.clearing_line c using (line_id) join tekil.settlement_file f using (file_id) for no key update of f skip locked;
    if not found then
        return false;
    end if;
    with taken as (
        delete from tekil.withheld_line w where w.line_id = any (array(
            select x.line_id from tekil.withheld_line x join tekil.clearing_line c using (line_id)
             where x.release_on = due.release_on and (c.file_id, c.currency) = (due.file_id, due.currency) limit most))
        returning w.line_id),
    released as (update tekil.clearing_line c set added_minor = c.adjusted_minor from taken t where c.line_id = t.line_id returning c.line_id)
    select array_agg(tekil.leg('release', 'reserve', 'clearing', -p.amount_minor, p.currency, due.release_on, p.merchant_id, p.payment_id, p.line_id,
                               reference => p.reference))
      into legs from released r join tekil.settlement_posting p on p.transaction_id = tekil.clearing_id('adjustment', r.line_id::text);
    id := tekil.clearing_id('release', concat_ws(' ', due.file_id, due.currency, due.release_on - date 'epoch'));
    insert into tekil.payout as p (payout_id, provider_id, file_id, names, amount_minor, currency, pays_on, next_at)
    select id, due.provider_id, due.file_id,
           -- A first name of its own keeps it apart from the sale's payout, whose reference the bank may repeat.
           'reserve-' || left(id::text, 8) || array_remove(array_agg(distinct l.reference), null), -sum(l.amount_minor),
           due.currency, due.release_on, clock_timestamp()
      from unnest(legs) l having sum(l.amount_minor) <> 0
    on conflict (payout_id) do update set amount_minor = p.amount_minor + excluded.amount_minor, next_at = excluded.next_at;
    insert into tekil.clearing_payout (payout_id, is_whole) select id, true where found on conflict (payout_id) do update set is_due = true;
    perform tekil.post_settlement(due.provider_id, legs, posted_by);
    return true;
end
$$;
revoke all on function tekil.release_reserves from public;
