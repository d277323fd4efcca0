-- needs: settlement/payouts/applied_trace settlement/payouts/names_in_deposit settlement/void/line_heirs clearing/clearing_id
-- What voiding a file takes back. Its preview and its execution both start from this plan.
--   lines         the file's lines, less those that another file inherits unchanged
--   siblings      lines of other files that counted as repeats of these, or as second charges beside them
--   summed_files  other files whose sums are made into payouts again, because they were netted with this file's
--   dropped       payouts that go; reopened: those and all others whose deposits are unmatched
--   postings      ledger transactions that are reversed
--   facts         what its lines and absences added to cases; cases: those that have no other fact
do $$
begin
    if to_regtype('tekil.void_plan') is null then
        create type tekil.void_plan as (file_id bigint, lines bigint[], siblings bigint[], summed_files bigint[], dropped uuid[],
            reopened uuid[], arrivals uuid[], postings uuid[], facts text[], cases bigint[]);
    end if;
end
$$;

create or replace function tekil.plan_void(file tekil.settlement_file) returns tekil.void_plan
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set work_mem = '256MB'
    set jit = off
as $$
declare
    plan tekil.void_plan;
    heirs constant tekil.settlement_repeat[] := array(select h from tekil.line_heirs(file.file_id) h);
    kept_ids bigint[];
    kept_places bigint[];
begin
    plan.file_id := file.file_id;
    select array_agg(l.line_id), array_agg(l.physical_line) into kept_ids, kept_places
      from unnest(heirs) h join tekil.settlement_line l using (line_id) where h.replacement is null;
    plan.lines := array(select l.line_id from tekil.settlement_line l where l.file_id = file.file_id
                        except select unnest(kept_ids) order by 1);
    plan.siblings := array(
        with nameless as materialized (
            select l.kind, l.amount_minor, l.provider_ref, l.event_at from unnest(plan.lines) i (line_id) join tekil.settlement_line l using (line_id)
             where l.payment_id is null and l.amount_minor is not null and l.event_at is not null)
        select o.line_id from unnest(plan.lines) i (line_id) join tekil.settlement_line l using (line_id)
          join tekil.settlement_line o on o.payment_id = l.payment_id and o.kind = l.kind and o.file_id <> l.file_id
        union
        select o.line_id from unnest(plan.lines) i (line_id) join tekil.settlement_line l using (line_id)
          join tekil.settlement_line o on o.withdrawal_id = l.withdrawal_id and o.file_id <> l.file_id
        union
        select o.line_id from tekil.settlement_line o
         where o.provider_id = file.provider_id and o.payment_id is null and o.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')
           and o.file_id <> file.file_id
           and ((o.kind, o.amount_minor, o.provider_ref) in (select n.kind, n.amount_minor, n.provider_ref from nameless n where n.provider_ref is not null)
                or (o.kind, o.amount_minor, o.event_at) in (select n.kind, n.amount_minor, n.event_at from nameless n where n.provider_ref is null))
         order by 1);

    with recursive summed (file_id) as (
        select file.file_id
        union select h.file_id from unnest(heirs) h
        union select l.file_id from unnest(plan.siblings) i (line_id) join tekil.settlement_line l using (line_id)
               where not exists (select from tekil.settlement_match m where m.line_id = l.line_id)
        union select c.file_id from summed s join tekil.payout p using (file_id) join tekil.payout_change c using (payout_id))
    select coalesce(array_agg(f.file_id order by f.file_id), '{}') into plan.summed_files
      from summed s join tekil.settlement_file f using (file_id)
     where f.file_id <> file.file_id and f.kind = 'settlement' and f.consequences <> 'held';
    plan.dropped := array(
        select p.payout_id from tekil.payout p
         where p.file_id = any (plan.summed_files) and p.line_id is null
            or p.file_id = file.file_id and (p.line_id is null or p.line_id = any (plan.lines))
               and not exists (select from tekil.payout_line i join tekil.settlement_file f using (file_id)
                                where i.provider_id = p.provider_id and i.reference = p.names[1] and f.file_id <> file.file_id
                                  and f.consequences <> 'held')
         order by 1);
    plan.arrivals := array(select a.arrival_id from tekil.payout_arrival a where a.payout_id = any (plan.dropped)
                           union select a.arrival_id from unnest(plan.lines) i (line_id) join tekil.deposit_arrival a using (line_id)
                           union -- matches by a trace id that only this file has
                           select a.arrival_id from tekil.applied_trace t
                             join tekil.payout p on p.provider_id = t.provider_id and p.names[1] = t.reference
                             join tekil.payout_arrival a using (payout_id) join tekil.deposit_arrival d using (arrival_id)
                            where t.file_id = file.file_id and a.made_by like 'engine %' and tekil.names_in_deposit(d.line_id, array[t.trace])
                              and not exists (select from tekil.applied_trace o where o.file_id <> t.file_id
                                                 and (o.provider_id, o.reference, o.trace) = (t.provider_id, t.reference, t.trace)));
    plan.reopened := array(select unnest(plan.dropped)
                           union select a.payout_id from tekil.payout_arrival a where a.arrival_id = any (plan.arrivals) order by 1);
    plan.postings := array(
        select distinct t.transaction_id
          from (select tekil.clearing_id(k.kind, c.line_id::text)
                  from unnest(plan.lines) i (line_id) join tekil.clearing_line c using (line_id)
                 cross join lateral (values ('fee', c.fee_minor), ('adjustment', c.adjusted_minor)) k (kind, minor) where k.minor <> 0
                union all
                select tekil.clearing_id('payout', c.payout_id || ' ' || n) from tekil.clearing_payout c, generate_series(1, c.postings) n
                 where c.payout_id = any (plan.reopened)
                union all
                select s.transaction_id from tekil.settlement_posting s
                 where s.line_id = any (plan.lines) and s.part <> 'fee' or s.file_id = file.file_id or s.payout_id = any (plan.dropped)
                    or s.payout_id = any (plan.reopened) and s.part = 'other_payout'
                union all
                select md5('write-off ' || c.case_id)::uuid from tekil.reconciliation_case c where c.subject = any (plan.reopened)) x (transaction_id)
          join tekil.ledger_transaction t using (transaction_id)
         where not exists (select from tekil.voided_posting v where v.transaction_id = t.transaction_id) order by 1);

    -- A correction's fact names the file of the line that it corrects.
    with voided as materialized (
        select f.case_id, concat_ws(' ', f.kind, f.subject, f.truth) as name from tekil.reconciliation_case_fact f
         where not f.is_voided
           and (f.facts ->> 'fileId' = file.file_id::text
                and (coalesce((f.facts ->> 'lineId')::bigint = any (kept_ids), (f.facts ->> 'physicalLine')::bigint = any (kept_places))) is not true
                or f.kind = 'corrected_line' and f.truth in (
                    select l.line_key || ' ' || (c.facts ->> 'hash') from tekil.settlement_consequence c join tekil.settlement_line l using (line_id)
                     where c.file_id = file.file_id and c.is_corrected)))
    select array(select v.name from voided v),
           array(select v.case_id from voided v group by v.case_id
                 having count(*) = (select count(*) from tekil.reconciliation_case_fact f where f.case_id = v.case_id and not f.is_voided) order by 1)
      into plan.facts, plan.cases;
    return plan;
end
$$;
revoke all on function tekil.plan_void(tekil.settlement_file) from public;
