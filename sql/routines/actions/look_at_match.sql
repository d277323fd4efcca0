-- needs: actions/effect_json ledger/resolution_effect people/uuid_of operations/may_be_under_way stages/open_step
-- What matching a case's settlement line to a payment by hand would do. The payment stands in the evidence:
-- {"payment":"…"} beside what proves it. The money must be the same: of other money an unknown payment is resolved as charged
-- with its amount.
create or replace function tekil.look_at_match(object_id text, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    paid tekil.payment;
    line tekil.settlement_line;
begin
    select l.* into line
      from tekil.reconciliation_case c
      join tekil.case_kind k on k.kind = c.kind and 'force_match' = any (k.ends_by)
      join tekil.settlement_line l on l.line_id = c.line_id
     where c.case_id::text = look_at_match.object_id and c.state = 'open' and l.kind = 'sale';
    if not found then
        look.code := 'no_such_object';
        return look;
    end if;
    select * into paid from tekil.payment p
     where p.operation_id = tekil.uuid_of(evidence ->> 'payment') and p.provider_id = line.provider_id;
    if not found then
        look.code := 'evidence_invalid';
        return look;
    end if;
    look.object_id := object_id;
    look.operation_id := paid.operation_id;
    look.object_version := paid.version;
    look.amount_minor := line.amount_minor;
    look.currency := line.currency;
    look.facts := jsonb_build_object('operationId', paid.operation_id, 'status', coalesce(paid.stage, paid.status), 'physicalLine', line.physical_line,
        'providerReference', line.provider_ref);
    look.code := case when coalesce(paid.stage, paid.status) not in ('Unknown', 'Completed')
                           or exists (select from tekil.settlement_match m where m.line_id = line.line_id or m.leg_id = paid.operation_id)
                      then 'object_state'
                      when (paid.currency, coalesce(paid.captured_minor, paid.amount_minor))
                           is distinct from (line.currency, line.amount_minor) then 'amount_invalid' end;
    if look.code is null then
        look.effect := tekil.effect_json(array(select e from tekil.resolution_effect(paid.operation_id, 'charged', null) e))
            || jsonb_build_object('before', jsonb_build_object('status', coalesce(paid.stage, paid.status), 'line', null),
                'after', jsonb_build_object('status', 'Completed', 'line', look.facts - 'status'));
        look.warnings := case when coalesce(paid.stage, paid.status) = 'Unknown' and tekil.may_be_under_way(tekil.open_step(paid.operation_id), false)
                              then '["send_under_way"]' else '[]' end::jsonb;
    end if;
    return look;
end
$$;
revoke all on function tekil.look_at_match(text, jsonb) from public;
