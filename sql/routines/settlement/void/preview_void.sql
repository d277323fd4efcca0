-- needs: settlement/void/dry_run_void settlement/void/forecast_void actions/effect_json debts/debt_warning
-- The effect of void_settlement. Entries are summed by account. Approval limits apply to the largest total of one currency.
create or replace function tekil.preview_void(object_id text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    is_read_only constant boolean := current_setting('transaction_read_only')::boolean;
    requested tekil.action_request;
    look tekil.action_look;
    file tekil.settlement_file;
    plan tekil.void_plan;
    gone bigint[];
    effect record;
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
    if tekil.is_small_void(file, plan) and not is_read_only then
        select * into effect from tekil.dry_run_void(file);
    else
        select * into effect from tekil.forecast_void(plan, gone);
    end if;
    select array_agg(row (null, 'entry', s.line, s.account_id, s.minor, s.currency, null, jsonb_build_object('purpose', s.purpose))::tekil.effect_preview)
      into entries
      from (select row_number() over (order by e.currency, sum(e.minor), e.account_id, e.purpose) as line, e.account_id, e.purpose,
                   sum(e.minor) as minor, e.currency
              from jsonb_to_recordset(effect.entries) e (account_id bigint, purpose text, minor bigint, currency text)
             group by e.account_id, e.purpose, e.currency having sum(e.minor) <> 0) s;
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
        'cases', effect.cases, 'outcomes', effect.outcomes));
    -- The console reads a request without write access. Approval and execution repeat the dry run.
    if tekil.is_small_void(file, plan) and is_read_only then
        select * into requested from tekil.action_request r
         where r.kind = 'void_settlement' and r.object_id = look.object_id and r.state in ('pending', 'sent_back', 'approved')
         order by r.updated_at desc limit 1;
        if found then
            select requested.effect, requested.amount_minor, requested.currency into look.effect, look.amount_minor, look.currency;
        end if;
    end if;
    look.warnings := tekil.debt_warning(entries) || to_jsonb(array_remove(array[
        case when exists (select from tekil.settlement_file f
                           where f.provider_id = file.provider_id and f.file_id > file.file_id and f.state = 'imported' and f.known_count > 0
                             and not exists (select from tekil.settlement_repeat r where r.file_id = f.file_id)
                             and f.imported_at < (select v.applied_at from tekil.schema_version v where v.version = 58))
             then 'overlap_not_recorded' end,
        case when tekil.is_small_void(file, plan) then null
             when exists (select from tekil.payout p where p.payout_id = any (plan.reopened) and p.file_id <> file.file_id)
                  or cardinality(plan.arrivals) > 0 and cardinality(plan.summed_files) > 0 then 'payouts_matched_again' end,
        case when tekil.is_small_void(file, plan) then null
             when cardinality(plan.siblings) > 0 or exists (select from tekil.settlement_repeat r where r.line_id = any (plan.lines))
             then 'lines_posted_afterwards' end,
        case when file.channel = 'provider' then 'fetch_again' end], null));
    return look;
end
$$;
revoke all on function tekil.preview_void(text) from public;
