-- needs: actions/effect_json actions/arrival_wanted settlement/payouts/open_deposit settlement/payouts/open_debit settlement/payouts/awaited_payout
-- What matching payouts, or what is missing of them, to a deposit by hand would do; no object where the act is about no payout. Nothing is posted: what
-- came less or more becomes a case, which is written off or not. A debit must have exactly the awaited amount.
create or replace function tekil.look_at_arrival(object_id text, evidence jsonb) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    wanted constant tekil.payout_fit := tekil.arrival_wanted(object_id, evidence);
    came tekil.open_deposit;
    still int;
    paid_minor bigint;
    currencies text[];
    paid jsonb;
begin
    if wanted.payouts is null then
        return look;
    end if;
    look.object_id := object_id;
    look.object_version := 1;
    select * into came from (select * from tekil.open_deposit union all select * from tekil.open_debit) d where d.line_id = wanted.deposits[1];
    select count(*), sum(p.amount_minor), array_agg(distinct p.currency),
           jsonb_agg(jsonb_build_object('payoutId', p.payout_id, 'reference', p.names[1], 'merchantNo', p.merchant_no,
               'paysOn', p.pays_on, 'amountMinor', p.amount_minor) order by p.payout_id)
      into still, paid_minor, currencies, paid
      from tekil.awaited_payout p where p.payout_id = any (wanted.payouts);
    look.code := case when wanted.deposits[1] is null then 'evidence_invalid'
                      when came.line_id is null or still < cardinality(wanted.payouts) then 'object_state'
                      when currencies <> array[came.currency] or least(came.amount_minor, paid_minor) < 0 and came.amount_minor <> paid_minor
                          then 'amount_invalid' end;
    if look.code is null then
        look.amount_minor := abs(came.amount_minor);
        look.currency := came.currency;
        look.effect := tekil.effect_json('{}') || jsonb_build_object('before', jsonb_build_object('payouts', 'expected'),
            'after', jsonb_build_object('payouts', 'arrived'), 'payouts', paid,
            'deposit', jsonb_build_object('lineId', came.line_id, 'cameOn', came.came_on, 'amountMinor', came.amount_minor),
            'differenceMinor', came.amount_minor - paid_minor);
        look.warnings := '[]';
    end if;
    return look;
end
$$;
revoke all on function tekil.look_at_arrival(text, jsonb) from public;
