-- What follows from a line that settles nothing: it completes an open operation, opens a case, or waits.

-- What follows from lines of settlement files, from rows alone: shown by a preview, and done by tekil.apply_consequences.
-- A truth is what tells one fact of a case from another; the provider's reference, as where an engine finds the same.
create or replace function tekil.judge_lines(consequence_ids bigint[]) returns setof tekil.settlement_verdict
    language sql stable strict -- null for no ids saves planning it
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    select c.consequence_id, c.file_id, l.line_id, l.payment_id, l.refund_id, v.verdict,
           -- An event may have reported the same unknown withdrawal under its id.
           coalesce(l.payment_id, l.withdrawal_id, case v.verdict when 'unexpected_withdrawal' then tekil.uuid_of(l.operation_ref) end, k.own_key),
           case when v.verdict = 'corrected_line' then l.line_key || ' ' || (c.facts ->> 'hash')
                when v.verdict = 'unconfirmed_line' then 'line ' || l.line_id
                when l.withdrawal_id is not null or v.verdict = 'unexpected_withdrawal' then 'line ' || k.own_key
                when l.refund_id is not null then 'refund ' || l.refund_id || ' ' || coalesce(l.provider_ref, k.own_key::text)
                    || case l.kind when 'refund_reversal' then ' reversed' else '' end
                -- Several refunds of one payment may all carry the charge's reference.
                when v.verdict in ('unexpected_refund', 'refund_contradicted') then coalesce(tekil.refund_reference(l), k.own_key::text)
                when v.verdict = 'chargeback_reversed' then k.own_key::text
                else coalesce(l.provider_ref, k.own_key::text) end,
           l.provider_ref, l.amount_minor, l.currency,
           jsonb_strip_nulls(jsonb_build_object('fileId', l.file_id, 'file', f.name, 'physicalLine', l.physical_line,
               'kind', l.kind, 'providerReference', l.provider_ref, 'merchantReference', l.merchant_ref,
               'operationReference', l.operation_ref, 'currency', l.currency,
               -- The items of an extra charge are one fact.
               'amountMinor', coalesce(case when v.verdict in ('late_capture', 'duplicate_charge') and l.other_refs ? 'itemRemainder' then (
                   select round(sum(i.exact_minor))::bigint from tekil.item_lines(l.payment_id, l.file_id) i
                    where i.is_sale and i.provider_ref = l.provider_ref and (i.part is null or v.verdict = 'late_capture')) end, l.amount_minor),
               'lineId', l.line_id, 'rule', m.rule, 'refundId', l.refund_id, 'withdrawalId', l.withdrawal_id,
               'unreadColumn', u.column_name, 'correction', case when c.is_corrected then c.facts - 'hash' end))
      from tekil.settlement_consequence c
      join tekil.settlement_line l on l.line_id = c.line_id
      join tekil.settlement_file f on f.file_id = l.file_id
      left join tekil.payment p on p.operation_id = l.payment_id
      left join tekil.refund r on r.refund_id = l.refund_id
      left join lateral (select x.line_id, x.rule from tekil.settlement_match x where x.line_id = l.line_id offset 0) m on true
      -- Equal lines are as many charges.
      cross join lateral (select case l.occurrence when 1 then l.line_key
                                     else md5(l.line_key || ' ' || l.occurrence)::uuid end as own_key) k
      cross join lateral (select
          coalesce(p.captured_minor, p.amount_minor) as money,
          case when l.kind in ('refund', 'refund_reversal') and l.payment_id is not null and r.status is distinct from 'Completed'
               then tekil.refund_verdict(l, c.tries) end as refund_verdict,
          (select min(o.part) from tekil.settlement_match o where o.leg_id = coalesce(l.refund_id, l.payment_id)) is not null
              as is_taken,
          l.provider_ref <> p.provider_reference as is_other,
          -- Its own place among the instalments is free, and others are taken.
          m.line_id is null and l.instalments > 1 and l.other_refs -> 'itemRemainder' is null
              and (select bool_and(o.part not in (0, l.instalment)) from tekil.settlement_match o where o.leg_id = l.payment_id) is true
              as is_wrong_part,
          exists (select from tekil.settlement_line o join tekil.settlement_file h on h.file_id = o.file_id
                   where o.payment_id = l.payment_id and o.kind = 'void' and o.refund_id is null and (h.consequences <> 'held' or h.file_id = l.file_id))
              as is_voided,
          m.line_id is null and exists (select from tekil.told_elsewhere(l)) as is_told_again,
          -- What the provider took of a charge of which it then left a part: null where it left nothing.
          (select case when bool_or(o.kind = 'capture_reversal') then sum(o.amount_minor) end
             from tekil.settlement_line o join tekil.settlement_file h on h.file_id = o.file_id
            where exists (select from tekil.settlement_line k where k.payment_id = l.payment_id and k.kind = 'capture_reversal')
              and not exists (select from tekil.told_elsewhere(o))
              and o.payment_id = l.payment_id and o.kind in ('sale', 'capture_reversal') and o.provider_ref = l.provider_ref
              and o.currency = l.currency and (h.consequences <> 'held' or o.file_id = l.file_id)) as taken,
          m.line_id is null and tekil.is_told_in_parts(l) as is_told_otherwise,
          -- All instalments are there, and are together another sum.
          m.rule = 'R7' and (
              select count(*) = l.instalments and sum(i.minor) <> coalesce(p.captured_minor, p.amount_minor)
                from (select max(o.amount_minor) as minor from tekil.settlement_line o join tekil.settlement_file h on h.file_id = o.file_id
                       where o.payment_id = l.payment_id and o.kind = 'sale' and o.is_booked and o.instalments = l.instalments
                         and o.currency = l.currency and (h.consequences <> 'held' or o.file_id = l.file_id)
                       group by o.instalment) i) as is_other_sum,
          -- A part that only a held file tells completes nothing.
          m.rule = 'R8' and exists (
              select from tekil.settlement_match o join tekil.settlement_line x on x.line_id = o.line_id
                join tekil.settlement_file h on h.file_id = x.file_id
               where o.leg_id = coalesce(l.refund_id, l.payment_id) and h.consequences = 'held' and h.file_id <> c.file_id) as needs_held) s
      cross join lateral (select case
          when c.is_corrected then 'corrected_line'
          when l.withdrawal_id is not null or l.kind in ('withdrawal', 'withdrawal_return') then tekil.withdrawal_verdict(l)
          when s.is_told_again then 'settled'
          when p.stage <> 'Completed' and tekil.page_verdict(p, l, c.tries) is not null then tekil.page_verdict(p, l, c.tries)
          when l.kind = 'chargeback' then 'chargeback'
          when l.kind = 'chargeback_reversal' then case when exists (
              select from tekil.case_booking b
               where b.kind = 'chargeback' and b.provider_id = l.provider_id
                 and (b.operation_id = l.payment_id or b.reference in (l.provider_ref, l.original_ref)))
              then 'chargeback_reversed' else 'settled' end
          -- What the bank takes back is one deposit, or was taken back already.
          when l.kind = 'entry' then (
              select case when count(*) > 0 and count(*) filter (where d.taken_back_by is null) <= 1 then 'settled' else 'unexpected_refund' end
                from tekil.reversed_deposits(l) d)
          when l.kind = 'void' and l.refund_id is null and coalesce(p.status, 'Failed') = 'Failed' then 'settled'
          when s.refund_verdict is not null then s.refund_verdict
          when l.kind = 'refund_reversal' then case when p.operation_id is null then 'settled' else 'refund_contradicted' end
          when l.kind in ('refund', 'void') then case
              when m.line_id is null and tekil.may_be_refund_part(l) then 'wait'
              -- One of several equal ones: which of them, their ends will tell.
              when r.refund_id is null then case when exists (
                  select from tekil.refund o
                   where o.operation_id = l.payment_id and o.status not in ('Completed', 'Failed') and o.currency = l.currency
                     and -o.amount_minor = l.amount_minor
                     and (select min(x.part) from tekil.settlement_match x where x.leg_id = o.refund_id) is null)
                  then 'wait' else 'unexpected_refund' end
              when r.status = 'Failed' then coalesce(
                  (tekil.judge_line(r.refund_id, l, case l.provider_ref when r.provider_reference then l.provider_ref end)).case_kind, 'settled')
              when m.line_id is null and s.is_taken then 'refund_contradicted'
              when m.rule is distinct from 'R8' and (r.currency, -r.amount_minor) <> (l.currency, l.amount_minor) then 'refund_mismatch'
              when r.status = 'Completed' and m.line_id is not null then 'settled'
              when r.status = 'Unknown' and m.line_id is not null and s.needs_held is not true then
                  case when tekil.line_proves_refund(l) then 'refunded' when c.tries < 3 then 'ask' else 'wait' end
              -- Known by another reference: it is not the one that we asked for.
              when r.status = 'Completed' and c.tries > 0 then 'unexpected_refund'
              else 'wait' end
          -- Its charge's own line tells the rest.
          when l.kind = 'capture_reversal' and coalesce(p.status, 'Failed') = 'Failed' then 'settled'
          when p.operation_id is null then 'unexpected_charge'
          -- The provider charged it and took it back by itself: that has a case, and people end the payment.
          when s.is_voided and p.status <> 'Completed' then case p.status when 'Failed' then 'settled' else 'wait' end
          when p.status = 'Failed' then coalesce(replace(
                   (tekil.judge_line(p.operation_id, l, coalesce(l.provider_ref, k.own_key::text))).case_kind, 'duplicate_charge', 'late_capture'), 'settled')
          -- A hold may have been captured at the provider, perhaps in part. An inquiry says so, if the provider has them. Otherwise the line does.
          when p.stage in ('Authorized', 'AwaitingCustomer') and c.tries < 8 and l.currency = p.currency and l.amount_minor <= p.amount_minor
               and (select g.is_manual from tekil.staged_payment g where g.payment_id = p.operation_id)
               and (select x.can_inquiry from tekil.provider x where x.provider_id = p.provider_id) then 'ask'
          when tekil.may_have_surcharge(p.stage, l.instalments, l.other_refs) and f.imported_at > clock_timestamp() - interval '3 days'
              then case when c.tries < 8 then 'ask' else 'wait' end
          when s.taken is not null then case when (l.currency, s.taken) is distinct from (p.currency, s.money) then 'amount_mismatch'
                                             when p.status = 'Completed' then 'settled' when 'Unknown' in (p.status, p.stage) then 'charged' else 'wait' end
          when m.line_id is not null then case coalesce(p.stage, p.status) when 'Completed' then case when s.is_other_sum then 'amount_mismatch' else 'settled' end when 'Unknown' then case when s.needs_held then 'wait' when s.is_other_sum then 'amount_mismatch' else 'charged' end
                                                       when 'AwaitingCustomer' then case when s.needs_held or s.is_other_sum then 'wait' else 'charged' end
                                                       when 'Authorized' then case when s.needs_held or s.is_other_sum then 'wait' else 'charged' end
                                                       else 'wait' end
          when s.is_told_otherwise then 'settled'
          when s.is_wrong_part then 'amount_mismatch'
          when s.is_taken or p.status = 'Completed' and s.is_other then 'duplicate_charge'
          -- One of several captures: the others may be in a later file.
          when l.currency = p.currency and l.amount_minor < s.money and f.imported_at > clock_timestamp() - interval '3 days'
               and (l.instalments > 1 or l.other_refs ->> 'modification' not like 'txn\_%') then 'wait'
          when (l.currency, l.amount_minor) is distinct from (p.currency, s.money) then 'amount_mismatch'
          else 'wait' end as verdict offset 0) w
      cross join lateral (select coalesce(l.unread_column, case
          when w.verdict in ('charged', 'late_capture') and l.other_refs ->> 'authCode' is null and exists (
              select from tekil.settlement_line x
               where x.line_id between l.line_id - 100 and l.line_id + 100 and x.file_id = l.file_id and x.kind = 'sale' and x.other_refs ? 'authCode')
          then 'auth_code' end) as column_name offset 0) u
      -- A row beside an unread column, or without the authorization code that its neighbours have, may be a decline. It opens a case, and waits until something else ends the operation.
      cross join lateral (select case
          when w.verdict in ('unexpected_charge', 'unexpected_refund') and l.payment_id is null
               and tekil.is_certification(l.provider_id, l.operation_ref, l.merchant_ref, l.provider_ref, l.original_ref,
                                          l.other_refs ->> 'rrn') then 'other_traffic'
          when w.verdict in ('unexpected_charge', 'unexpected_refund', 'unexpected_withdrawal', 'chargeback') and l.payment_id is null and l.kind <> 'entry'
               and l.provider_id in (select x.provider_id from tekil.provider x where x.expects_other_traffic)
              then case when tekil.may_be_ours(l.provider_id, l.amount_minor, l.currency, l.event_at, l.operation_ref, l.merchant_ref, l.provider_ref)
                        then w.verdict else 'other_traffic' end
          when w.verdict not in ('charged', 'refunded', 'late_capture', 'refund_contradicted') then w.verdict
          when u.column_name is null and (m.rule in ('R7', 'R8') and exists (
              select from tekil.settlement_match o join tekil.settlement_line x on x.line_id = o.line_id
               where o.leg_id = coalesce(l.refund_id, l.payment_id) and x.unread_column is not null)) is not true then w.verdict
          when exists (select from tekil.reconciliation_case_fact x
                        where x.kind = 'unconfirmed_line' and x.subject = l.payment_id and x.truth = 'line ' || l.line_id)
              then case when w.verdict in ('charged', 'refunded') then 'wait'
                        when coalesce(r.status, p.status) = 'Failed' then 'settled' else w.verdict end
          when w.verdict in ('charged', 'refunded') then 'unconfirmed_line'
          else w.verdict end as verdict offset 0) v
     where c.consequence_id = any (consequence_ids) and c.line_id is not null
$$;
grant execute on function tekil.judge_lines(bigint[]) to tekil_engine;

-- The verdict for a refund's line or its reversal that cannot be judged alone, or null.
-- A refund is judged by the sum of its lines. Stripe lists it as soon as it is requested, and lists a reversal if it
-- fails. The two lines may come in different files and in either order, so each waits seven days for the other.
create or replace function tekil.refund_verdict(l tekil.settlement_line, tries int) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    is_offset boolean;
    pairs bigint;
    own record;
begin
    select bool_or(o.line_id = l.line_id), count(*) filter (where o.amount_minor = l.amount_minor)
      into is_offset, pairs from tekil.offset_refund_lines(l.payment_id, l.file_id) o;
    if is_offset then
        return 'settled';
    end if;
    -- The refunds that the line may be about.
    select bool_or(r.completed_at is null) as is_open,
           bool_or(r.status = 'Failed') as has_failed,
           count(*) filter (where r.decline_code is not null and r.provider_reference is not null and v.kind = 'stripe'
                              and r.completed_at > clock_timestamp() - interval '7 days') as just_failed
      into own
      from tekil.refund r join tekil.provider v on v.provider_id = r.provider_id
     where r.operation_id = l.payment_id and r.refund_id = coalesce(l.refund_id, r.refund_id)
       and (r.amount_minor, r.currency) = (abs(l.amount_minor), l.currency) and tekil.moved_minor(r.refund_id) is null;
    return case
        when l.kind = 'refund_reversal' and own.is_open then case when tries < 3 then 'ask' else 'wait' end
        when l.kind = 'refund_reversal' and own.has_failed and l.refund_id is not null then 'settled'
        when own.just_failed > case when l.refund_id is null then pairs else 0 end then 'wait' end;
end
$$;
grant execute on function tekil.refund_verdict to tekil_engine;

-- The verdict for a line about a checkout that the line cannot decide, or null.
-- Stripe lists a direct debit as soon as it is started, and lists a void if it fails.
create or replace function tekil.page_verdict(paid tekil.payment, l tekil.settlement_line, tries int) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select case
                when s.may_be_delayed and paid.completed_at is null and not s.is_manual and s.doubt is distinct from 'amount_mismatch'
                    then case when tries < 3 then 'ask' else 'wait' end
                -- The line may include a surcharge, which only an inquiry or an event can confirm.
                when s.offers_instalments and paid.completed_at is null and s.doubt is distinct from 'amount_mismatch'
                     and l.kind = 'sale' and l.currency = paid.currency and l.amount_minor > paid.amount_minor
                     and (select f.imported_at from tekil.settlement_file f where f.file_id = l.file_id) > clock_timestamp() - interval '3 days'
                    then case when tries < 8 then 'ask' else 'wait' end
                when s.may_be_delayed and paid.decline_code is not null and l.kind = 'sale' and paid.completed_at > clock_timestamp() - interval '7 days'
                     and not exists (select from tekil.settlement_line v where v.payment_id = paid.operation_id and v.kind = 'void') then 'wait' end
              from tekil.staged_payment s where s.payment_id = paid.operation_id and l.kind in ('sale', 'void'));
end
$$;
grant execute on function tekil.page_verdict to tekil_engine;

-- Whether a matched line completes an Unknown refund. It does not if the refund may still fail, or has come back.
-- Stripe lists pending refunds, so its lines never do. At a provider without inquiries, a line is all the evidence
-- that may come, so there it also ends a pending refund.
create or replace function tekil.line_proves_refund(l tekil.settlement_line) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return not exists (
               select from tekil.provider v
                where v.provider_id = l.provider_id
                  and (v.kind = 'stripe' or v.can_inquiry and exists (
                           select from tekil.provider_report r where r.operation_id = l.refund_id and r.code = 'pending')))
       and not exists (
               select from tekil.settlement_line x
                where x.payment_id = l.payment_id and x.kind = 'refund_reversal' and x.is_booked
                  and x.amount_minor = -l.amount_minor and coalesce(x.refund_id, l.refund_id) = l.refund_id
                  and x.line_id not in (select o.line_id from tekil.offset_refund_lines(l.payment_id, l.file_id) o));
end
$$;
grant execute on function tekil.line_proves_refund to tekil_engine;

-- A report lists movements of the balance, so a refund that failed has two lines: its debit, and the reversal of that.
-- Returns the lines of a payment that cancel out in this way, and that the ledger therefore needs no posting for.
-- Reports need not say which refund a line is about, so lines of one amount are interchangeable. They are paired in
-- the order in which they were judged, which keeps earlier pairs as they are. Of held files, only `with_file` counts.
create or replace function tekil.offset_refund_lines(payment uuid, with_file bigint)
    returns table (line_id bigint, amount_minor bigint)
    language plpgsql stable security definer rows 2
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
begin
    if not exists (select from tekil.settlement_line l where l.payment_id = payment and l.kind = 'refund_reversal') then
        return;
    end if;
    return query
    with listed as materialized (
        select l.line_id, l.amount_minor, l.currency, l.kind = 'refund_reversal' as is_reversal,
               -- Otherwise the line belongs to a refund that is open or posted.
               (l.refund_id is null or r.status = 'Failed' and tekil.moved_minor(r.refund_id) is null)
                   and not exists (select from tekil.case_booking b
                                    where b.operation_id = payment and b.line_id = l.line_id) as is_free,
               exists (select from tekil.settlement_consequence c
                        where c.file_id = l.file_id and c.line_id = l.line_id and c.state = 'done') as is_judged
          from tekil.settlement_line l
          left join tekil.refund r on r.refund_id = l.refund_id
         where l.payment_id = payment and l.kind in ('refund', 'refund_reversal') and l.is_booked
           and (l.file_id = with_file
                or (select f.consequences from tekil.settlement_file f where f.file_id = l.file_id) <> 'held')
           and not exists (select from tekil.told_elsewhere(l))),
    -- Posted refunds that are known to have come back. Each accounts for one reversal.
    returned as (
        select r.amount_minor, r.currency::text from tekil.refund r
         where r.operation_id = payment and r.status = 'Completed'
           and (r.reversed_at is not null or exists (
                    select from tekil.case_report x join tekil.reconciliation_case c using (case_id)
                     where x.kind = 'refund_contradicted' and x.subject = payment and x.refund_id = r.refund_id
                       and tekil.is_denial(x.facts) and c.state = 'open'))
        union all
        select b.amount_minor, b.currency from tekil.case_booking b
         where b.operation_id = payment and b.movement like 'returned %'),
    ranked as (
        select l.line_id, l.amount_minor, l.currency,
               row_number() over (partition by l.amount_minor, l.currency order by l.is_judged desc, l.line_id)
               - greatest(0, (select count(*) from returned r
                               where (r.amount_minor, r.currency) = (l.amount_minor, l.currency))
                           - (select count(*) from listed o
                               where (o.amount_minor, o.currency) = (l.amount_minor, l.currency)
                                 and o.is_reversal and not o.is_free)) as place
          from listed l where l.is_free)
    select l.line_id, l.amount_minor
      from ranked l join ranked o on (o.amount_minor, o.currency, o.place) = (-l.amount_minor, l.currency, l.place);
end
$$;
grant execute on function tekil.offset_refund_lines to tekil_engine;
