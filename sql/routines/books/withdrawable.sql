-- A merchant with --settled-only may withdraw only what its providers have made available.

-- The most that a merchant with --settled-only may withdraw in a currency, from all its accounts together:
--   their available money - unsettled money - their debts - what open cases lack of their holds.
-- It is one limit, so a transfer between the accounts does not change it. It is negative if more than that has left.
-- operator_pays: the withdrawal goes through a provider that does not pay the merchant directly.
-- A merchant may have very many wallets, so the sum stops once the limit reaches `enough`, and the result is at most that.
create or replace function tekil.withdrawal_limit(merchant bigint, of_currency text, operator_pays boolean, enough bigint)
    returns bigint
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    room numeric := -tekil.unsettled_minor(merchant, of_currency, operator_pays);
    available bigint;
begin
    select room - coalesce(sum(s.amount_minor), 0) into room
      from (select d.account_id, d.owed_minor from tekil.debt d
            union all
            select h.account_id, h.wanted_minor - h.held_minor from tekil.case_hold h where h.held_minor < h.wanted_minor
           ) s (account_id, amount_minor)
     where exists (select from tekil.usable_account g
                    where g.merchant_id = merchant and g.account_id = s.account_id and g.currency = of_currency offset 0);

    for available in
        select case own.posting_mode when 'plain' then own.available_minor
                    else (select b.available_minor from tekil.account_balance b where b.account_id = own.account_id) end
          from (select a.* from tekil.account a where a.collection_of = merchant and a.currency = of_currency
                union all
                select a.* from tekil.merchant_account g
                 cross join lateral (select * from tekil.account x where x.account_id = g.account_id offset 0) a
                 where g.merchant_id = merchant and a.currency = of_currency and a.kind <> 'system'
                   and a.collection_of is distinct from merchant
                   and (a.available_minor <> 0 or a.posting_mode <> 'plain')) own
    loop
        exit when room >= enough;
        room := room + available;
    end loop;
    return least(room, enough);
end
$$;

-- Verdicts as of tekil.post, for the withdrawals that exceed the limit of a merchant with --settled-only.
-- They use the limit in arrival order. One that its own account cannot cover uses none of it, and needs no limit.
-- The caller keeps those merchants' other withdrawals from being accepted meanwhile.
create or replace function tekil.decline_unsettled(requests tekil.request_row[]) returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    batch record;
    request tekil.request_row;
    room bigint;
    available jsonb := '{}'; -- by account
    of_account bigint;
    verdicts jsonb := '{}';
begin
    for batch in
        select m.merchant_id, q.currency, array_agg(requests[q.ordinality] order by q.ordinality) as requests,
               sum(q.amount_minor) filter (where q.amount_minor <= (
                   select b.available_minor from tekil.account_balance b where b.account_id = q.account_id))::bigint
                   as covered_minor,
               not bool_and(tekil.pays_merchant(r.provider_id, m.merchant_id)) as operator_pays
          from unnest(requests) with ordinality q
         cross join lateral (select x.merchant_id, x.provider_id from tekil.idempotency_record x
                              where x.operation_id = q.operation_id offset 0) r
          join tekil.merchant m on m.merchant_id = r.merchant_id
         where q.kind = 'withdrawal' and q.refusal is null and m.withdraws_settled_only group by 1, 2
    loop
        room := 0;
        if batch.covered_minor is not null then
            room := tekil.withdrawal_limit(batch.merchant_id, batch.currency, batch.operator_pays, batch.covered_minor);
        end if;
        foreach request in array batch.requests loop
            of_account := coalesce(available[request.account_id::text]::bigint,
                (select b.available_minor from tekil.account_balance b where b.account_id = request.account_id));
            if request.amount_minor > least(of_account, room) then
                verdicts[request.operation_id::text] := '"insufficient_funds"';
            else
                available[request.account_id::text] := to_jsonb(of_account - request.amount_minor);
                room := room - request.amount_minor;
            end if;
        end loop;
    end loop;
    return verdicts;
end
$$;
grant execute on function tekil.decline_unsettled to tekil_engine;

-- The most that a merchant can withdraw now from each of these accounts. Its limit is computed once for each currency.
create or replace function tekil.withdrawable_amounts(merchant bigint, accounts bigint[])
    returns table (account_id bigint, amount_minor bigint)
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    is_limited constant boolean := (select m.withdraws_settled_only from tekil.merchant m where m.merchant_id = merchant);
begin
    return query
    with balance as materialized (
        select b.account_id, b.currency, b.available_minor
          from unnest(accounts) i (id)
         cross join lateral (select * from tekil.account_balance x where x.account_id = i.id offset 0) b),
    limits as materialized (
        select b.currency,
               tekil.withdrawal_limit(merchant, b.currency, enough => max(b.available_minor), operator_pays => not exists (
                   select from tekil.provider v
                    where v.payout_merchant_id = merchant and (v.kind = 'stripe' or 'withdraw' = any (v.features))))
                   as limit_minor
          from balance b where is_limited and b.available_minor > 0 group by b.currency)
    select b.account_id, greatest(least(b.available_minor, l.limit_minor), 0) from balance b left join limits l using (currency);
end
$$;
grant execute on function tekil.withdrawable_amounts to tekil_engine;

-- Those of these accepted withdrawals that no longer fit their merchant's limit, because a chargeback, a refund, a case
-- or a reserve has lowered it since. Their reservations count already, so a negative limit is what is missing.
-- The newest withdrawals give way first, until the others fit.
create or replace function tekil.uncovered_withdrawals(ids uuid[]) returns uuid[]
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    return array(
        with waiting as materialized (
            select w.withdrawal_id, w.merchant_id, w.currency,
                   not tekil.pays_merchant(w.provider_id, w.merchant_id) as operator_pays,
                   sum(w.amount_minor) over (partition by w.merchant_id, w.currency order by w.created_at desc, w.withdrawal_id)
                       - w.amount_minor as newer_minor
              from unnest(ids) i (id)
             cross join lateral (select * from tekil.withdrawal x where x.withdrawal_id = i.id offset 0) w
              join tekil.merchant m using (merchant_id)
             where m.withdraws_settled_only and w.completed_at is null),
        shortfall as materialized (
            select g.*, -tekil.withdrawal_limit(g.merchant_id, g.currency, g.operator_pays, 0) as missing_minor
              from (select distinct merchant_id, currency, operator_pays from waiting) g)
        select w.withdrawal_id from waiting w join shortfall s using (merchant_id, currency, operator_pays)
         where s.missing_minor > w.newer_minor);
end
$$;
grant execute on function tekil.uncovered_withdrawals to tekil_engine;

-- Raises the alarm of each merchant whose newly paid withdrawals among these took unsettled money, unless it is active.
-- If the check times out, the alarm is raised too, because a retry would stop the clearing report for good.
create or replace function tekil.flag_unsettled_withdrawals(ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    batch record;
    flagged text[] := '{}';
    has_timed_out boolean := false;
begin
    for batch in
        select m.merchant_id, m.name, w.currency
          from unnest(ids) i (id) cross join lateral (select * from tekil.withdrawal x where x.withdrawal_id = i.id offset 0) w
          join tekil.merchant m using (merchant_id)
         where w.status = 'Completed' and w.returned_at is null and not m.withdraws_settled_only and w.completed_at > now() - interval '1 day'
           and not exists (select from tekil.clearing_open_item o where o.operation_id = i.id offset 0)
           and not exists (
               select from tekil.alarm_event e
                where e.kind = 'unsettled_withdrawal' and e.subject = m.name and e.at > now() - interval '1 day'
                  and (e.at > w.completed_at or not exists (
                       select from tekil.alarm_answer a where (a.kind, a.subject, a.answer) = (e.kind, e.subject, 'acknowledged') and a.at > e.at)))
         group by 1, 2, 3
    loop
        begin
            continue when not has_timed_out and tekil.withdrawal_limit(batch.merchant_id, batch.currency, false, 0) = 0;
        exception when query_canceled then
            has_timed_out := true;
        end;
        flagged := flagged || batch.name;
    end loop;
    insert into tekil.alarm_event (kind, subject) select distinct 'unsettled_withdrawal', unnest(flagged);
end
$$;

-- Whether a provider's payouts go to this merchant. A withdrawal through any other provider is paid with the operator's money.
create or replace function tekil.pays_merchant(provider bigint, merchant bigint) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.provider v where v.provider_id = provider and v.payout_merchant_id = merchant);
end
$$;
