-- The actions that close a case, write it off, or release a held file.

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

-- Ends a case by the word of the people who asked and decided.
create or replace function tekil.run_closing(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.reconciliation_case_fact f set is_voided = true
     where f.case_id = held.object_id::bigint and held.reason_code = 'report_wrong' and f.facts ? 'answer'
       and not exists (select from tekil.case_booking b where b.case_id = f.case_id);
    perform tekil.review_refunds_due(held.operation_id);
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp(), is_refund_due = false
     where c.case_id = held.object_id::bigint;
    -- The refund of a charge that is now marked as refunded may have been reported first.
    perform tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c
                                      where c.operation_id = held.operation_id and c.kind = 'unexpected_refund' and c.state = 'open'))
      where held.kind = 'return_charge';
    perform tekil.drop_claims(array[c.subject], array['{"code":"cannot_be_booked"}'::jsonb], null, clock_timestamp())
       from tekil.reconciliation_case c where c.case_id = held.object_id::bigint and c.kind like '%\_in\_doubt';
    perform tekil.clear_again(c.line_id) from tekil.reconciliation_case c join tekil.provider v using (provider_id)
      where c.case_id = held.object_id::bigint and v.expects_other_traffic;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;

-- What writing a case off, or taking that back, would do. It is whole or not at all. Its accounts are told by their purpose, since another write-off
-- may open them before this one is decided.
create or replace function tekil.look_at_write_off(object_id text, amount_minor bigint) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    found tekil.reconciliation_case;
    posted tekil.effect_preview[];
begin
    select * into found from tekil.reconciliation_case c
     where c.case_id = case when look_at_write_off.object_id ~ '^[0-9]{1,18}$' then look_at_write_off.object_id::bigint end;
    if found.case_id is null then
        look.code := 'no_such_object';
        return look;
    end if;
    posted := array(select row (e.operation_id, e.part, e.line, case e.facts ->> 'purpose' when 'collection' then e.account_id end,
                                e.amount_minor, e.currency, null, e.facts)::tekil.effect_preview
                      from tekil.write_off_effect(found.case_id) e order by e.line);
    look.object_id := found.case_id::text;
    look.operation_id := found.operation_id;
    -- Whatever is learned of it is another truth.
    look.object_version := (select count(*) from tekil.reconciliation_case_fact f where f.case_id = found.case_id);
    look.amount_minor := (select max(abs(e.amount_minor)) from unnest(posted) e);
    look.currency := found.currency;
    look.facts := jsonb_build_object('kind', found.kind, 'state', found.state);
    look.code := case when cardinality(posted) = 0 then 'object_state'
                      when look_at_write_off.amount_minor <> look.amount_minor then 'amount_invalid' end;
    if look.code is null then
        look.effect := tekil.effect_json(posted) || jsonb_build_object('before', jsonb_build_object('case', 'open'),
            'after', jsonb_build_object('case', 'resolved'), 'caseKind', found.kind);
        look.warnings := '[]';
    end if;
    return look;
end
$$;

-- Posts a write-off, or reverses an earlier one, and ends its case. What has not arrived is looked for further
-- on: what comes yet is more than is expected then.
create or replace function tekil.run_write_off(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    found tekil.reconciliation_case;
begin
    select * into found from tekil.reconciliation_case c where c.case_id = held.object_id::bigint;
    perform tekil.post_write_off(found, posted_by);
    if found.kind = 'debt' and not exists (select from tekil.ledger_entry e
                                            where e.transaction_id = md5('write-off ' || found.case_id)::uuid
                                              and e.amount_minor = held.amount_minor) then
        raise exception 'the wallets that cover this debt changed meanwhile' using errcode = '40001';
    end if;
    perform tekil.change_debt((found.facts ->> 'accountId')::bigint, 'written_off', -held.amount_minor,
                              md5('write-off ' || found.case_id)::uuid, null) where found.kind = 'debt';
    update tekil.payout p set written_off_minor = s.awaited_minor
      from tekil.payout_standing s where s.payout_id = p.payout_id and p.payout_id = found.subject;
    update tekil.reconciliation_case c set written_off_minor = case found.kind when 'missing_charge' then held.amount_minor else 0 end
     where c.kind = 'missing_charge' and c.operation_id = found.operation_id
       and (c.case_id = found.case_id or found.kind = 'charge_found');
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment where c.case_id = found.case_id;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;

-- Posts a case's write-off. What a merchant bears was debited as part of its payout, so that part is credited to it
-- on the same day, and its balance stays the same.
-- The credit comes first, or the account would owe the amount in between.
create or replace function tekil.post_write_off(c tekil.reconciliation_case, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    merchant constant bigint := tekil.payout_merchant(c.subject);
    day constant date := coalesce(tekil.case_day(c, null), tekil.business_day(clock_timestamp()));
    effects tekil.effect_row[];
    borne_minor bigint;
    payout_legs tekil.settlement_leg[];
begin
    insert into tekil.clearing_payout (payout_id, merchant_id) select c.subject, merchant where merchant is not null
    on conflict (payout_id) do update set is_due = true, merchant_id = excluded.merchant_id;
    select array_agg(tekil.effect_row(
               operation_id => e.operation_id, part => e.part, line => e.line, amount_minor => e.amount_minor,
               currency => e.currency,
               account_id => coalesce(e.account_id, tekil.owner_account(e.facts ->> 'purpose', e.currency,
                                                                        c.provider_id, merchant)))),
           -sum(e.amount_minor) filter (where e.facts ->> 'purpose' = 'collection')
      into effects, borne_minor from tekil.write_off_effect(c.case_id) e;
    payout_legs := array(
        select tekil.leg('written_off_payout', 'collection', 'paid_out', -borne_minor, p.currency, day, merchant,
                         payout_id => p.payout_id,
                         reference => coalesce(p.names[1], p.merchant_no, p.payout_id::text))
          from tekil.payout p where p.payout_id = c.subject and borne_minor <> 0);

    perform tekil.post_settlement(c.provider_id, payout_legs, posted_by) where borne_minor > 0;
    perform tekil.post_dated(
        array[tekil.transaction_row(transaction_id => (effects[1]).operation_id, kind => 'write_off',
                                    posted_by => posted_by)],
        effects, day, '{}', payment => null, is_urgent => false);
    perform tekil.post_settlement(c.provider_id, payout_legs, posted_by) where borne_minor < 0;
end
$$;

-- What releasing a held settlement file would do: every payment, refund and withdrawal that it would end, their totals, and the cases it
-- would open; of payouts and bank accounts, what would be looked for and where. The amount that limits are held to is the largest total of
-- one currency that is ended.
create or replace function tekil.look_at_settlement(object_id text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    file tekil.settlement_file;
    held bigint[];
begin
    select * into file from tekil.settlement_file f where f.file_id::text = look_at_settlement.object_id;
    if not found then
        look.code := 'no_such_object';
        return look;
    end if;
    look.object_id := file.file_id::text;
    look.object_version := file.version;
    look.facts := jsonb_build_object('file', file.name, 'state', file.state, 'consequences', file.consequences);
    look.code := case when file.state <> 'imported' or file.consequences <> 'held' then 'object_state' end;
    if look.code is not null then
        return look;
    end if;
    held := array(select c.consequence_id from tekil.settlement_consequence c
                   where c.file_id = file.file_id and c.state = 'held' order by c.consequence_id);
    with judged as (
        select distinct coalesce(j.refund_id, j.subject) as id, case j.verdict when 'ask' then 'not_charged' else j.verdict end as verdict,
               j.payment_id, j.refund_id, w.withdrawal_id,
               abs(coalesce(r.amount_minor, p.amount_minor, w.amount_minor)) as amount_minor, coalesce(p.currency, w.currency) as currency
          from (select l.* from tekil.judge_lines(held) l union all select a.* from tekil.judge_absences(held) a) j
          left join tekil.payment p on p.operation_id = j.payment_id
          left join tekil.refund r on r.refund_id = j.refund_id
          left join tekil.withdrawal w on w.withdrawal_id = j.subject
         where j.verdict <> 'settled'),
    ends as (select * from judged j where j.verdict in ('charged', 'refunded', 'not_charged', 'withdrawn', 'returned', 'wait')),
    totals as (select e.verdict, e.currency, count(*) as times, sum(e.amount_minor) as total from ends e group by e.verdict, e.currency)
    select jsonb_build_object('entries', '[]'::jsonb, 'reservation', null, 'providerCall', null,
               'profile', file.profile, 'profileVersion', file.profile_version,
               'before', jsonb_build_object('consequences', 'held'), 'after', jsonb_build_object('consequences', 'released'),
               'counts', jsonb_build_object('read', file.read_count, 'inserted', file.inserted_count, 'known', file.known_count,
                   'skipped', file.skipped_count, 'rejected', file.rejected_count),
               'totals', (select coalesce(jsonb_agg(jsonb_build_object('verdict', t.verdict, 'currency', t.currency, 'count', t.times,
                              'amountMinor', t.total) order by t.verdict, t.currency), '[]') from totals t),
               'ends', (select coalesce(jsonb_agg(jsonb_strip_nulls(jsonb_build_object('operationId', e.payment_id, 'refundId', e.refund_id,
                            'withdrawalId', e.withdrawal_id, 'verdict', e.verdict, 'amountMinor', e.amount_minor, 'currency', e.currency)) order by e.id, e.verdict), '[]') from ends e),
               'payouts', (select coalesce(jsonb_agg(jsonb_build_object('currency', s.currency, 'count', s.times, 'amountMinor', s.total)
                                                         order by s.currency), '[]')
                             from (select p.currency, count(*) as times, sum(p.amount_minor) as total
                                     from tekil.payout p where p.file_id = file.file_id group by p.currency) s),
               'deposits', (select coalesce(jsonb_agg(jsonb_build_object('currency', s.currency, 'count', s.times, 'amountMinor', s.total)
                                                          order by s.currency), '[]')
                              from (select d.currency, count(*) as times, sum(d.amount_minor) as total
                                      from tekil.deposit d where d.file_id = file.file_id and d.amount_minor > 0 group by d.currency) s),
               'cases', (select coalesce(jsonb_object_agg(k.verdict, k.times), '{}')
                           from (select j.verdict, count(*) as times from judged j
                                  where j.verdict not in ('charged', 'refunded', 'not_charged', 'withdrawn', 'returned', 'wait') group by j.verdict) k)),
           (select sum(t.total) from totals t join tekil.currency u on u.code = t.currency
             group by t.currency, u.exponent order by sum(t.total) / 10::numeric ^ u.exponent desc, t.currency limit 1),
           (select t.currency from totals t join tekil.currency u on u.code = t.currency
             group by t.currency, u.exponent order by sum(t.total) / 10::numeric ^ u.exponent desc, t.currency limit 1)
      into look.effect, look.amount_minor, look.currency;
    look.effect := look.effect || jsonb_strip_nulls(jsonb_build_object('layout', tekil.layout_questions(file.file_id)));
    look.warnings := case when file.proof = 'unproved' then '["unproved"]' else '[]' end::jsonb;
    return look;
end
$$;

-- Releases what waits of a held settlement file; engines with the role reconcile apply it.
create or replace function tekil.run_settlement(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    released int;
begin
    update tekil.settlement_file f set consequences = 'released', version = f.version + 1 where f.file_id::text = held.object_id;
    update tekil.settlement_consequence c set state = 'pending', next_at = clock_timestamp()
     where c.file_id::text = held.object_id and c.state = 'held';
    get diagnostics released = row_count;
    perform tekil.grow_payouts(held.object_id::bigint);
    perform tekil.count_deposits(array(select d.line_id from tekil.deposit d where d.file_id = held.object_id::bigint and d.place = 0));
    perform tekil.look_for_payouts(held.object_id::bigint);
    perform tekil.check_fees(held.object_id::bigint);
    perform tekil.review_chargebacks(held.object_id::bigint);
    perform tekil.close_explained_cases((select f.provider_id from tekil.settlement_file f where f.file_id::text = held.object_id));
    return row ('executed', null, jsonb_build_object('released', released))::tekil.action_run;
end
$$;
