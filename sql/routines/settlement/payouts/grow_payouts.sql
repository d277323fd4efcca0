-- needs: settlement/payouts/payout_sums settlement/payouts/merge_payouts
-- Adds what a file's lines tell of payouts that another file has told, once it takes effect: such lines have no payout of their own. All
-- of them are looked at again, since what has arrived may be short or over now. It runs as the owner: an engine changes no amounts.
create or replace function tekil.grow_payouts(file_id bigint) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    -- Where the file names its payouts itself, its lines are these, and only a payout that another report lists needs work.
    if (select f.kind <> 'settlement' or f.consequences = 'held' from tekil.settlement_file f where f.file_id = grow_payouts.file_id)
       or exists (select from tekil.payout p where p.file_id = grow_payouts.file_id and p.line_id is not null) then
        perform tekil.merge_payouts(grow_payouts.file_id);
        return;
    end if;
    with more as materialized (select * from tekil.payout_sums(grow_payouts.file_id) s where s.known_id is not null),
    own as (
        delete from tekil.payout p using more m
         where p.file_id = grow_payouts.file_id and p.names[1] = m.reference and p.currency = m.currency
           and p.merchant_no is not distinct from m.merchant_no)
    update tekil.payout p
       set amount_minor = greatest(1, round(p.amount_minor + p.remainder * 1e-8 + m.total)),
           remainder = (p.amount_minor + p.remainder * 1e-8 + m.total - round(p.amount_minor + p.remainder * 1e-8 + m.total)) * 1e8,
           pays_on = greatest(p.pays_on, m.pays_on), next_at = clock_timestamp()
      from (select x.known_id, sum(x.total_minor + x.remainder * 1e-8) as total, max(x.pays_on) as pays_on
              from more x group by x.known_id) m
     where p.payout_id = m.known_id;
end
$$;
revoke all on function tekil.grow_payouts(bigint) from public;
grant execute on function tekil.grow_payouts(bigint) to tekil_engine;
