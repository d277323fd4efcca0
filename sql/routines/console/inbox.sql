-- The inbox.

-- Everything that waits for an operator; see sql/routines/admin/inbox.md. item_id is "kind/object_id". Read `details` only for the
-- rows of one page: it has the deadline, the role that can act, the open request and the status inquiries.
-- There are no joins, because PostgreSQL reads the columns of an unused join too, and a count would then read every row.
create view console.inbox as
select w.kind || '/' || w.object_id as item_id, w.kind, w.object_id, w.record_id, w.payment_id, w.status, w.opened_at,
       (extract(epoch from w.opened_at) * 1000000)::bigint as opened_us, w.amount_minor, w.currency,
       ((select jsonb_object_agg(c.code, c.exponent) from tekil.currency c) -> w.currency)::smallint as exponent, w.reference, w.idempotency_key,
       (select m.name from tekil.merchant m where m.merchant_id = w.merchant_id) as merchant,
       (select jsonb_object_agg(v.provider_id, v.name) from tekil.provider v) ->> w.provider_id::text as provider, w.cause,
       (select o.login from tekil.desk_take t join tekil.operator o on o.operator_id = t.operator_id
         where t.kind = w.kind and t.object_id = w.object_id) as assignee,
       to_jsonb(console.item_details(w.kind, w.object_id)) as details
  from tekil.waiting_item w;
grant select on console.inbox to tekil_support, tekil_auditor, tekil_admin;

-- What console.inbox shows of one item beyond tekil.waiting_item. `role` can act on it, and request_id is the open request about it.
-- The rest is about status inquiries: how many there were, the last, the next, and whether one is under way.
create function console.item_details(item_kind text, item text, out deadline_us bigint, out role text, out request_id uuid,
    out can_ask boolean, out inquiries int, out asked_us bigint, out due_us bigint, out is_asking boolean)
    language plpgsql stable security definer cost 1000
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    id constant uuid := tekil.uuid_of(item);
    deadline timestamptz;
begin
    role := 'operations';
    can_ask := false;
    case item_kind
    when 'payment' then
        -- A charge is read directly, in a third of the time that console.unknown_payment needs to start its plan.
        select (select v.can_inquiry or v.can_idempotent from tekil.provider v where v.provider_id = k.provider_id), k.recovery_tries,
               (select (extract(epoch from e.at) * 1000000)::bigint from tekil.key_event e
                 where e.merchant_id = k.merchant_id and e.idempotency_key = k.idempotency_key and e.kind = 'inquiry'
                 order by e.event_id desc limit 1),
               (extract(epoch from k.locked_until) * 1000000)::bigint, k.lease_holder is not null and k.locked_until > statement_timestamp(),
               (select q.request_id from tekil.payment_request q where q.operation_id = id and q.is_open order by q.created_at desc limit 1)
          into can_ask, inquiries, asked_us, due_us, is_asking, request_id
          from tekil.idempotency_record k where k.operation_id = id and k.kind = 'payment';
        if not found then
            select u.request_id, u.can_ask, u.recovery_tries, u.asked_us, u.due_us, u.is_worked_on
              into request_id, can_ask, inquiries, asked_us, due_us, is_asking from console.unknown_payment u where u.operation_id = id;
        end if;
    when 'refund', 'withdrawal' then
        select v.can_inquiry, k.recovery_tries, (extract(epoch from k.locked_until) * 1000000)::bigint,
               k.lease_holder is not null and k.locked_until > statement_timestamp()
          into can_ask, inquiries, due_us, is_asking
          from tekil.idempotency_record k join tekil.provider v on v.provider_id = k.provider_id where k.operation_id = id;
        request_id := coalesce((select q.request_id from tekil.payment_request q where q.operation_id = id and q.is_open limit 1), (
            select q.request_id from tekil.action_request q
             where q.kind in ('resolve_refunded', 'resolve_not_refunded', 'resolve_paid', 'resolve_not_paid') and q.object_id = item
               and q.state in ('pending', 'approved') limit 1));
    when 'dispute' then
        select case when not d.is_answered then d.evidence_due_at end, (
                   select q.request_id from tekil.action_request q
                    where q.operation_id = d.operation_id and q.kind = 'record_dispute' and q.state in ('pending', 'approved') limit 1)
          into deadline, request_id from tekil.dispute d where d.dispute_id = id;
    when 'case' then
        deadline := (select (c.due_on::date + time '23:59:59') at time zone console.business_zone()
                       from console.reconciliation_case c where c.case_id = item::bigint);
    when 'payout' then
        deadline := (select (console.due_day(console.banking_day(p.pays_on), 3) + time '23:59:59') at time zone console.business_zone()
                       from tekil.payout p where p.payout_id = id);
    when 'file', 'layout' then
        request_id := (select q.request_id from tekil.action_request q
                        where q.kind in ('apply_settlement', 'confirm_layout') and q.object_id = item
                          and q.state in ('pending', 'approved') limit 1);
    when 'request' then
        select case q.state when 'pending' then q.expires_at end,
               case q.state when 'pending' then (select max(t.role) from tekil.action_right t where t.kind = q.kind and t.may_decide)
                    else (select o.role from tekil.operator o where o.operator_id = q.requested_by) end
          into deadline, role from tekil.action_request q where q.request_id = id;
    else
    end case;
    deadline_us := (extract(epoch from deadline) * 1000000)::bigint;
end
$$;
grant execute on function console.item_details(text, text) to tekil_support, tekil_auditor, tekil_admin;

-- The total of a bulk request's items that are still Unknown. It has a meaning only if they share one currency.
create function console.unresolved_minor(request uuid) returns bigint
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
begin
    return (select least(coalesce(sum(i.amount_minor), 0), 9e18)::bigint from tekil.action_item i
             where i.request_id = request and (select s.status from tekil.outcome_subject s where s.id = i.operation_id) = 'Unknown');
end
$$;
grant execute on function console.unresolved_minor(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The rows of tekil.waiting_item of one kind that is no operation. PL/pgSQL keeps the plans, which take longer to make than to run.
create function console.waiting_tasks(kind text)
    returns table (object_id text, payment_id uuid, status text, opened_at timestamptz, amount_minor bigint, currency text,
        provider_id bigint, merchant_id bigint, reference text, cause text)
    language plpgsql stable security definer rows 5
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
begin
    case kind
    when 'case' then return query
        select c.case_id::text, p.operation_id, 'open', c.opened_at, c.at_risk_minor, c.currency,
               coalesce(c.provider_id, p.provider_id, w.provider_id), coalesce(p.merchant_id, w.merchant_id),
               coalesce(p.invoice_id, w.reference), c.kind
          from tekil.reconciliation_case c
          left join lateral (select * from tekil.payment x where x.operation_id = c.subject offset 0) p on true
          left join lateral (select * from tekil.withdrawal x where p.operation_id is null and x.withdrawal_id = c.subject offset 0) w on true
         where c.state = 'open' or c.is_refund_due;
    when 'request' then return query
        select r.request_id::text, p.operation_id, r.state, r.created_at, case when r.kind <> 'change_limit' then r.amount_minor end, r.currency,
               coalesce(p.provider_id, w.provider_id), coalesce(p.merchant_id, w.merchant_id), coalesce(p.invoice_id, w.reference), r.kind
          from (select q.request_id from tekil.action_request q where q.state = 'pending'
                union all
                select q.request_id from tekil.returned_request q) n
         cross join lateral (select *, coalesce(x.operation_id, tekil.uuid_of(x.object_id)) as subject
                               from tekil.action_request x where x.request_id = n.request_id offset 0) r
          left join lateral (select * from tekil.payment x where x.operation_id = r.subject offset 0) p on true
          left join lateral (select * from tekil.withdrawal x where p.operation_id is null and x.withdrawal_id = r.subject offset 0) w on true;
    when 'payout' then return query
        select o.payout_id::text, null::uuid, 'late', o.pays_on::timestamptz, o.amount_minor::bigint, o.currency, o.provider_id, null::bigint,
               o.reference, 'late'
          from (select * from tekil.missing_payout x where x.pays_on < current_date - 3 and x.case_opened_at is null offset 0) o
         where o.due_on < current_date;
    when 'file' then return query
        select f.file_id::text, null::uuid, f.status, f.imported_at, null::bigint, null::text, f.provider_id, null::bigint, f.name, f.status
          from (select x.file_id, x.provider_id, x.name, x.imported_at, 'held' as status
                  from tekil.settlement_file x where x.state = 'imported' and x.consequences = 'held'
                union all -- nothing may ever replace it, so it also leaves with the close of its day, or after a week
                select x.file_id, x.provider_id, x.name, x.imported_at, 'quarantined' from tekil.quarantined_file x
                 where x.imported_at >= greatest(statement_timestamp() - interval '7 days',
                                                 (select d.ends_at from tekil.closed_day d order by d.day desc limit 1))) f;
    when 'layout' then return query -- until it is confirmed, or a custom profile reads the provider's files instead
        select distinct x.file_id::text, null::uuid, 'unconfirmed', x.imported_at, null::bigint, null::text,
               x.provider_id, null::bigint, x.file_name, 'unconfirmed'
          from tekil.open_layout_question x
         where x.is_applied
           and not exists (select from tekil.settlement_file n
                            where n.provider_id = x.provider_id and n.file_id > x.file_id and n.kind = x.kind
                              and n.profile_version is not null and n.state = 'imported' and n.consequences <> 'held'
                              and (n.profile, n.profile_version) is distinct from (x.profile, x.profile_version));
    when 'suggestion' then
        if exists (select from tekil.settlement_proposal o where o.outcome is null) then -- else its costly plan is not needed
            return query
            select o.proposal_id::text, p.operation_id, 'proposed', o.at, s.amount_minor, s.currency,
                   (select l.provider_id from tekil.settlement_line l where l.line_id = o.line_id), p.merchant_id,
                   coalesce(p.invoice_id, s.line_reference), o.rule
              from tekil.settlement_proposal o
             cross join lateral (select * from console.settlement_proposal x where x.proposal_id = o.proposal_id offset 0) s
              left join lateral (select * from tekil.payment x where x.operation_id = o.payment_id offset 0) p on true
             where o.outcome is null and s.state = 'proposed';
        end if;
    when 'message' then return query
        select u.stage || ':' || u.message_id collate "default", p.operation_id, u.state, u.created_at, null::bigint, null::text,
               coalesce(p.provider_id, w.provider_id), coalesce(p.merchant_id, w.merchant_id), coalesce(p.invoice_id, w.reference), u.stage
          from tekil.undelivered_message u
          left join lateral (select * from tekil.payment x where x.operation_id = u.operation_id offset 0) p on true
          left join lateral (select * from tekil.withdrawal x where p.operation_id is null and x.withdrawal_id = u.operation_id offset 0) w on true
         where u.state = 'parked';
    else
    end case;
end
$$;
grant execute on function console.waiting_tasks(text) to tekil_support, tekil_auditor, tekil_admin;
