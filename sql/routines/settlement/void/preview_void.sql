-- needs: settlement/void/plan_void settlement/void/voided_bookings settlement/void/voided_outcomes disputes/dispute_entries actions/effect_json debts/debt_warning settlement/withdrawals/voided_returns
-- The effect of void_settlement. Entries are summed by account. Approval limits apply to the largest total of one currency.
create or replace function tekil.preview_void(object_id text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    look tekil.action_look;
    file tekil.settlement_file;
    plan tekil.void_plan;
    gone bigint[];
    entries tekil.effect_preview[];
begin
    select * into file from tekil.settlement_file f where f.file_id = case when object_id ~ '^[0-9]{1,18}$' then object_id::bigint end;
    look.object_id := file.file_id::text;
    look.object_version := file.version;
    look.facts := jsonb_build_object('file', file.name, 'state', file.state, 'consequences', file.consequences);
    look.code := case when not found then 'no_such_object' when file.state <> 'imported' or file.consequences = 'held' then 'object_state' end;
    if look.code is not null then
        return look;
    end if;
    plan := tekil.plan_void(file);
    -- The chargeback lines whose place no other file's line takes.
    gone := array(select l.line_id from unnest(plan.lines) i (line_id) join tekil.settlement_line l using (line_id)
                   where l.kind in ('chargeback', 'chargeback_reversal') and l.payment_id is not null
                     and not exists (select from tekil.settlement_line o, tekil.told_elsewhere(o) e (file_id)
                                      where o.payment_id = l.payment_id and (o.kind, o.amount_minor) = (l.kind, l.amount_minor) and e.file_id = l.file_id));
    with entry as (
        select case when a.kind <> 'system' then a.account_id end as account_id, a.purpose, -e.amount_minor as minor, e.currency
          from unnest(plan.postings || array(select b.transaction_id from tekil.voided_bookings(plan) b)) t (transaction_id)
          join tekil.ledger_entry e using (transaction_id) join tekil.account a using (account_id)
        union all
        select s.account_id, s.purpose, s.sign * v.amount_minor, (v.w).currency
          from tekil.voided_returns(plan) v, lateral (values ((v.w).account_id, null, -1), (null, 'clearing', 1)) s (account_id, purpose, sign)
        union all
        -- A dispute's fee that was posted with its line is among those, and in the dispute's entries too.
        select null, s.purpose, s.sign * c.fee_minor, l.fee_currency
          from tekil.clearing_line c join tekil.settlement_line l using (line_id), (values ('fees', -1), ('clearing', 1)) s (purpose, sign)
         where c.line_id = any (gone) and c.fee_minor <> 0
        union all
        select e.account_id, case when e.account_id is null then e.facts ->> 'purpose' end, e.amount_minor, e.currency
          from tekil.payment p, unnest(tekil.dispute_entries(p, null, gone)) e
         where p.operation_id in (select l.payment_id from tekil.settlement_line l where l.line_id = any (gone)))
    select array_agg(row (null, 'entry', s.line, s.account_id, s.minor, s.currency, null, jsonb_build_object('purpose', s.purpose))::tekil.effect_preview)
      into entries
      from (select row_number() over (order by e.currency, sum(e.minor), e.account_id, e.purpose) as line, e.account_id, e.purpose,
                   sum(e.minor) as minor, e.currency
              from entry e group by e.account_id, e.purpose, e.currency having sum(e.minor) <> 0) s;
    select sum(e.amount_minor), e.currency into look.amount_minor, look.currency
      from unnest(entries) e join tekil.currency u on u.code = e.currency where e.amount_minor > 0
     group by e.currency, u.exponent order by sum(e.amount_minor) / 10::numeric ^ u.exponent desc, e.currency limit 1;
    look.effect := tekil.effect_json(entries) || jsonb_build_object('file', file.name, 'voids', jsonb_build_object(
        'lines', cardinality(plan.lines), 'inheritedLines', file.inserted_count - cardinality(plan.lines),
        'matches', (select count(*) from unnest(plan.lines) i (line_id) join tekil.settlement_match m using (line_id)),
        'chargebacks', cardinality(gone),
        'payouts', (select count(*) from tekil.payout p where p.payout_id = any (plan.dropped) and p.file_id = file.file_id),
        'deposits', (select count(*) from unnest(plan.lines) i (line_id) join tekil.deposit d using (line_id)),
        'arrivals', cardinality(plan.arrivals),
        'cases', (select count(*) from tekil.reconciliation_case c where c.case_id = any (plan.cases) and c.state = 'open'),
        'outcomes', (select count(*) from tekil.voided_outcomes(plan))));
    look.warnings := tekil.debt_warning(entries) || to_jsonb(array_remove(array[
        case when exists (select from tekil.settlement_file f
                           where f.provider_id = file.provider_id and f.file_id > file.file_id and f.state = 'imported' and f.known_count > 0
                             and not exists (select from tekil.settlement_repeat r where r.file_id = f.file_id)
                             and f.imported_at < (select v.applied_at from tekil.schema_version v where v.version = 58))
             then 'overlap_not_recorded' end,
        case when exists (select from tekil.payout p where p.payout_id = any (plan.reopened) and p.file_id <> file.file_id)
                  or cardinality(plan.arrivals) > 0 and cardinality(plan.summed_files) > 0 then 'payouts_matched_again' end,
        case when file.channel = 'provider' then 'fetch_again' end], null));
    return look;
end
$$;
revoke all on function tekil.preview_void(text) from public;
