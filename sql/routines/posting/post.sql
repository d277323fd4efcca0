-- needs: posting/write_postings posting/move_plain_accounts posting/lock_for_posting posting/move_accounts posting/decide_debits
-- The one posting routine: writes entries and reservations, and moves balances. The caller holds the records and payments; accounts
-- are locked here, in their order. What becomes available pays the account's debt at once.
-- With may_decline, each transaction has one negative effect, which its account must cover, in the order given. Otherwise all are
-- posted, and effects that only release a reservation have no transaction.
-- Returns the verdicts by transaction id: insufficient_funds or account_closed, with nothing written; no entry if it was posted.
create or replace function tekil.post(transactions tekil.transaction_row[], effects tekil.effect_row[], moment timestamptz,
    may_decline boolean default false) returns jsonb
    language plpgsql
as $$
declare
    -- An advance is debited next, a new reservation frees nothing, and a case's hold is released for its booking.
    collects constant boolean := (transactions[1]).kind is distinct from 'debt' and not (may_decline and (effects[1]).part = 'reservation');
    apart bigint[];
    verdicts jsonb;
    declined tekil.effect_row[];
begin
    if coalesce(cardinality(effects), 0) = 0 then
        return '{}';
    elsif not may_decline then
        moment := tekil.write_postings(transactions, effects, moment, may_decline);
        -- Last, because other batches wait for these locks until the commit.
        if not tekil.move_plain_accounts(effects, collects) then
            perform tekil.move_accounts(effects, tekil.lock_for_posting(effects), moment, collects);
        end if;
        return '{}';
    elsif tekil.move_plain_accounts(effects, collects) then
        if cardinality(transactions) > 0 then -- the reservations of compact payments have no rows
            moment := tekil.write_postings(transactions, effects, moment, may_decline);
        end if;
        return '{}';
    end if;

    apart := tekil.lock_for_posting(effects);
    verdicts := tekil.decide_debits(effects, apart);
    select array_agg(e) filter (where verdicts ? e.operation_id::text), array_agg(e) filter (where not verdicts ? e.operation_id::text)
      into declined, effects from unnest(effects) e;
    if effects is null then
        return verdicts;
    end if;
    moment := tekil.write_postings(transactions, effects, moment, may_decline);
    perform tekil.move_accounts(array(select e from unnest(effects) e where e.amount_minor > 0 or e.account_id <> all (apart)),
        array(select e.account_id from unnest(effects) e where e.amount_minor > 0 and e.account_id = any (apart)), moment, collects);
    if array(select e.account_id from unnest(declined) e where e.amount_minor < 0)
       && array(select e.account_id from unnest(effects) e where e.amount_minor > 0) then -- this batch's credits may cover them
        return tekil.post(transactions, declined, clock_timestamp(), true);
    end if;
    return verdicts;
end
$$;
revoke all on function tekil.post from public;
grant execute on function tekil.post to tekil_engine;
