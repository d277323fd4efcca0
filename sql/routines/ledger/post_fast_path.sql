-- The usual case of tekil.post, in two statements: every account is open, keeps its balance in its own row, and covers
-- its debits. The rule is tekil.lock_for_posting, tekil.decide_debits and tekil.move_accounts, which take any other
-- batch. FastPathsTest holds the two equal.

-- Locks the accounts in order, and moves each by the sum of its effects. If one is unusual, or needs this batch's
-- credits to cover its debits, it moves none and returns false.
-- With `collects`, what becomes available pays the account's debt at once.
create or replace function tekil.move_plain_accounts(effects tekil.effect_row[], collects boolean) returns boolean
    language plpgsql
as $$
declare
    row_ids tid[];
    account_ids bigint[];
    available bigint[];
    reserved bigint[];
    is_usual boolean;
begin
    -- The scan is that of tekil.account_row. It skips the accounts that tekil.lock_for_posting locks in another mode.
    select array_agg(l.row_id), array_agg(d.account_id), array_agg(l.available), array_agg(l.reserved),
           bool_and((l.is_plain and (l.available >= d.credited or l.may_overdraw)) is true)
      into row_ids, account_ids, available, reserved, is_usual
      from (select e.account_id, sum(case e.part when 'entry' then e.amount_minor else 0 end)::bigint as posted,
                   sum(case e.part when 'reservation' then e.amount_minor else 0 end)::bigint as freed,
                   sum(case when e.part = 'entry' and e.amount_minor > 0 then e.amount_minor else 0 end) as credited,
                   bool_and(e.part = 'entry' and e.amount_minor > 0) as credited_only
              from unnest(effects) e group by e.account_id order by e.account_id) d
      left join lateral (
           select a.ctid as row_id, a.status = 'open' and a.posting_mode = 'plain' as is_plain, a.may_overdraw,
                  a.available_minor + d.freed + case a.normal_side when 'credit' then d.posted else -d.posted end
                      as available,
                  a.reserved_minor - d.freed as reserved
             from tekil.account a
            where a.account_id between d.account_id and d.account_id
              and (a.posting_mode = 'plain' or a.posting_mode = 'append_only' and not d.credited_only)
            order by a.account_id desc limit 1 for no key update) l on true;
    if is_usual is not true then
        return row_ids is null;
    end if;
    update tekil.account a set available_minor = m.available, reserved_minor = m.reserved
      from (select unnest(row_ids), unnest(available), unnest(reserved)) m (row_id, available, reserved)
     where a.ctid = m.row_id;
    if collects then
        perform from tekil.short_account d where d.account_id = any (account_ids);
        if found then
            perform tekil.collect_debts(account_ids);
        end if;
    end if;
    return true;
end
$$;
grant execute on function tekil.move_plain_accounts to tekil_engine;
