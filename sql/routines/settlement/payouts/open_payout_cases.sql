-- needs: settlement/payouts/payout_standing cases/open_subject_cases
-- Opens the cases of payouts that did not arrive as they were paid out. Returns what each came to: payout_arrived, or the
-- kind of its case. What was settled once and is wrong again is another truth.
create or replace function tekil.open_payout_cases(payout_ids uuid[], instance uuid) returns text[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    outcomes text[];
    lines bigint[];
    truths text[];
    told jsonb[];
begin
    select array_agg(s.outcome order by i.place), array_agg(p.line_id order by i.place),
           array_agg(concat_ws(' ', coalesce(s.arrival_id::text, 'due'), nullif(r.times, 0)) order by i.place),
           array_agg(jsonb_strip_nulls(jsonb_build_object('fileId', p.file_id, 'file', f.name, 'payoutReference', p.names[1],
               'merchantNo', p.merchant_no, 'cardScheme', p.card_scheme, 'paysOn', p.pays_on, 'amountMinor', p.amount_minor,
               'hasFailed', nullif(s.has_failed, false), 'arrivedMinor', s.arrived_minor,
               'writtenOffMinor', nullif(p.written_off_minor, 0), 'currency', p.currency))
               order by i.place)
      into outcomes, lines, truths, told
      from unnest(payout_ids) with ordinality i (payout_id, place)
      join tekil.payout p on p.payout_id = i.payout_id
      join tekil.payout_standing s on s.payout_id = p.payout_id
      join tekil.settlement_file f on f.file_id = p.file_id
     cross join lateral (select count(distinct x.case_id) as times
                           from tekil.reconciliation_case_fact x join tekil.reconciliation_case c on c.case_id = x.case_id
                          where x.kind = s.outcome and x.subject = p.payout_id and c.state = 'resolved') r;
    -- Of what has arrived as it should there is no such kind of case.
    perform tekil.open_subject_cases(outcomes, array_fill(null::uuid, array[cardinality(payout_ids)]), payout_ids, lines, truths, told,
                instance);
    return outcomes;
end
$$;
revoke all on function tekil.open_payout_cases(uuid[], uuid) from public;
