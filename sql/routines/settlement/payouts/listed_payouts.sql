-- The payouts that a transaction report names for its lines, each with the net sum of all its lines in this file and in files that
-- have taken effect. A line that several reports list counts once. The payout's own row is not part of its sum.
create or replace function tekil.listed_payouts(file_id bigint)
    returns table (reference text, currency text, pays_on date, total_minor bigint)
    language sql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    select n.reference, coalesce(l.net_currency, l.settled_currency, l.currency), max(i.pays_on),
           round(sum(m.moved) + coalesce(sum(l.net_remainder), 0) * 1e-8)::bigint
      from (select distinct x.provider_id, x.reference from tekil.payout_line x where x.file_id = listed_payouts.file_id) n
     cross join lateral (select x.line_id, max(x.pays_on) as pays_on
                           from tekil.payout_line x join tekil.settlement_file f on f.file_id = x.file_id
                          where x.provider_id = n.provider_id and x.reference = n.reference
                            and (f.consequences <> 'held' or f.file_id = listed_payouts.file_id)
                          group by x.line_id) i
     cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
     cross join lateral (select coalesce(l.net_minor, coalesce(l.settled_minor, l.amount_minor) - coalesce(l.fee_minor, 0)) as moved) m
     where not (l.kind = 'payout' and (l.provider_ref = n.reference
                                       or l.provider_ref is null and l.provider_type not in ('payout_reversal', 'payout_failure', 'payout_cancel')))
     group by 1, 2
$$;
revoke all on function tekil.listed_payouts(bigint) from public;
