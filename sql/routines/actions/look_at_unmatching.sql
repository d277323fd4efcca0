-- needs: actions/effect_json settlement/matching/charge_window settlement/matching/charge_lines settlement/matching/is_given_back settlement/files/settlement_cover
-- What taking back a match by hand would do. Its charge is nobody's again, and the charge's case is open. The payment stays what it
-- is, since nothing that was posted goes by a word: its charge is then that of another line, or is still expected, or is missing.
create or replace function tekil.look_at_unmatching(object_id text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    look tekil.action_look;
    found tekil.reconciliation_case;
    wrong tekil.settlement_match;
    line tekil.settlement_line;
begin
    select * into found from tekil.reconciliation_case c
     where c.case_id = case when look_at_unmatching.object_id ~ '^[0-9]{1,18}$' then look_at_unmatching.object_id::bigint end;
    if found.case_id is null then
        look.code := 'no_such_object';
        return look;
    end if;
    look.facts := jsonb_build_object('kind', found.kind, 'state', found.state);
    select * into wrong from tekil.settlement_match m
     where found.kind <> 'missing_charge' and m.line_id = found.line_id and m.rule = 'by_hand' and m.at = found.resolved_at;
    if wrong.line_id is null then
        look.code := 'object_state';
        return look;
    end if;
    select * into line from tekil.settlement_line l where l.line_id = wrong.line_id;
    look.object_id := found.case_id::text;
    look.operation_id := wrong.payment_id;
    look.object_version := (select p.version from tekil.payment p where p.operation_id = wrong.payment_id);
    look.amount_minor := wrong.amount_minor;
    look.currency := line.currency;
    look.effect := tekil.effect_json('{}') || jsonb_build_object('before', jsonb_build_object('case', 'resolved', 'charge', 'matched'),
        'after', jsonb_build_object('case', 'open', 'charge', case
            when exists (select from tekil.charge_lines(wrong.payment_id) c (line_id) join tekil.settlement_line l on l.line_id = c.line_id
                          where l.line_id <> wrong.line_id and l.named_by <> 'hand') then 'matched'
            -- Nobody looks for it again: reports that should have it are there, or only a match by hand had told of it, or one that was given back.
            when tekil.charge_window(wrong.payment_id) <@ tekil.settlement_cover(line.provider_id, 0)
                 or exists (select from tekil.reconciliation_case c where c.kind = 'missing_charge' and c.subject = wrong.payment_id)
                 or exists (select from tekil.settlement_line l
                             where l.payment_id = wrong.payment_id and l.kind = 'sale' and l.named_by <> 'hand' and tekil.is_given_back(l))
                 or exists (select from tekil.action_request r
                             where r.operation_id = wrong.payment_id and r.kind = 'force_match' and r.state = 'executed'
                               and r.effect #>> '{before,status}' = 'Unknown') then 'missing' else 'expected' end));
    look.warnings := '[]';
    return look;
end
$$;
revoke all on function tekil.look_at_unmatching(text) from public;
