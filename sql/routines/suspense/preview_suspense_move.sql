-- needs: actions/effect_json debts/debt_warning cost/extra_charges
-- The effect of move_suspense: all or part of a case's money goes to the account that the evidence names, or else to loss.
-- Where suspense was debited, that account or loss is debited instead.
create or replace function tekil.preview_suspense_move(object_id text, amount_minor bigint, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    look tekil.action_look;
    c tekil.reconciliation_case;
    named constant text := evidence ->> 'accountId';
    target bigint;
    moved bigint;
    refunds text[];
    entries tekil.effect_preview[];
begin
    select * into c from tekil.reconciliation_case x where x.case_id = case when object_id ~ '^[0-9]{1,18}$' then object_id::bigint end;
    if not found then
        look.code := 'no_such_object';
        return look;
    end if;
    look.object_id := c.case_id::text;
    look.operation_id := c.operation_id;
    look.object_version := (select count(*) from tekil.suspense_entry s where s.case_id = c.case_id);
    look.amount_minor := coalesce(amount_minor, c.at_risk_minor);
    look.currency := c.currency;
    look.facts := jsonb_build_object('kind', c.kind, 'state', c.state, 'remainsMinor', c.at_risk_minor);
    target := (select a.account_id from tekil.account a where a.account_id = case when named ~ '^[0-9]{1,18}$' then named::bigint end
                  and a.kind <> 'system' and a.status = 'open' and a.currency = c.currency);
    refunds := array(select x.status from tekil.payment p, tekil.extra_charges(p) x
                      where p.operation_id = c.operation_id and x.case_id::text = c.facts ->> 'sourceCaseId');
    look.code := case when c.kind <> 'suspense' or c.state <> 'open' or refunds && '{refunding,refund_unknown}' then 'object_state'
                      when look.amount_minor <= 0 then 'amount_invalid'
                      when look.amount_minor > c.at_risk_minor then 'exceeds'
                      when named is not null and target is null then 'account_unusable' end;
    if look.code is not null then
        return look;
    end if;
    moved := look.amount_minor * sign((c.facts ->> 'amountMinor')::numeric);
    entries := array[row (null, 'entry', case when moved > 0 then 1 else 2 end, null, -moved, c.currency, null, '{"purpose":"suspense"}'),
                     row (null, 'entry', case when moved > 0 then 2 else 1 end, target, moved, c.currency, null, '{"purpose":"loss"}')];
    look.effect := tekil.effect_json(entries) || jsonb_build_object('caseKind', c.kind, 'before', jsonb_build_object('case', 'open'),
        'after', jsonb_build_object('case', case look.amount_minor when c.at_risk_minor then 'resolved' else 'open' end));
    look.warnings := tekil.debt_warning(entries) || case
        when refunds = '{due}' and look.amount_minor = c.at_risk_minor and exists (
             select from tekil.payment p where p.operation_id = c.operation_id and p.status = 'Failed' and p.collection_account_id = target)
            then '["completes_payment"]'
        when 'due' = any (refunds) then '["refund_stays_due"]' else '[]' end::jsonb;
    return look;
end
$$;
revoke all on function tekil.preview_suspense_move(text, bigint, jsonb) from public;
