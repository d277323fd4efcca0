-- needs: cost/owed_warning actions/effect_json ledger/write_off_effect
-- What ending a case by people's word alone would do: nothing is posted. return_charge: the provider has given back a charge that is no
-- payment's. These books never had that money, and it is no refund of the payment that the case names: what is left to give back of that
-- stays. close_case: whatever a person has found out; a payment whose outcome is unknown is resolved first, and what is lost is written off.
create or replace function tekil.look_at_closing(kind text, object_id text, amount_minor bigint) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    look tekil.action_look;
    found tekil.reconciliation_case;
    told jsonb;
begin
    select * into found from tekil.reconciliation_case c
     where c.case_id = case when look_at_closing.object_id ~ '^[0-9]{1,18}$' then look_at_closing.object_id::bigint end;
    if found.case_id is null then
        look.code := 'no_such_object';
        return look;
    end if;
    look.object_id := found.case_id::text;
    look.operation_id := (select p.operation_id from tekil.payment p where p.operation_id = found.operation_id);
    look.amount_minor := found.at_risk_minor;
    look.currency := found.currency;
    -- Whatever is learned of it is another truth.
    select count(*), coalesce(sum((f.facts ->> 'amountMinor')::bigint) filter (where f.facts ->> 'currency' = found.currency), found.at_risk_minor),
           jsonb_agg(jsonb_strip_nulls(jsonb_build_object('providerReference', f.facts ->> 'providerReference', 'file', f.facts ->> 'file',
               'physicalLine', f.facts -> 'physicalLine', 'amountMinor', f.facts -> 'amountMinor')) order by f.truth)
      into look.object_version, look.amount_minor, told
      from tekil.reconciliation_case_fact f where f.case_id = found.case_id;
    if look_at_closing.kind = 'close_case' then
        look.amount_minor := case when found.kind in ('amount_mismatch', 'refund_mismatch', 'withdrawal_mismatch') then found.at_risk_minor
                                  else greatest(found.at_risk_minor, look.amount_minor) end;
    end if;
    look.facts := jsonb_build_object('kind', found.kind, 'state', found.state);
    look.code := case when found.state <> 'open' and tekil.owed_warning(found, 'due') = '[]'
                           or look_at_closing.kind not in (select unnest(k.ends_by) from tekil.case_kind k where k.kind = found.kind)
                           or look_at_closing.kind = 'close_case' and exists (
                               select from tekil.payment p where p.operation_id = found.operation_id and coalesce(p.stage, p.status) = 'Unknown')
                           or look_at_closing.kind = 'close_case' and exists (select from tekil.write_off_effect(found.case_id))
                      then 'object_state'
                      when look_at_closing.amount_minor <> look.amount_minor then 'amount_invalid' end;
    if look.code is null then
        look.effect := tekil.effect_json('{}') || jsonb_build_object('before', jsonb_build_object('case', case found.state when 'open' then 'open' else 'refund_due' end),
            'after', jsonb_build_object('case', 'resolved'), 'caseKind', found.kind, 'told', told);
        look.warnings := case look_at_closing.kind when 'close_case' then tekil.owed_warning(found, 'closes_unrefunded') else '[]' end;
    end if;
    return look;
end
$$;
revoke all on function tekil.look_at_closing(text, text, bigint) from public;
