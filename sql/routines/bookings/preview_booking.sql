-- needs: holds/held_entries disputes/preview_dispute_entry disputes/contradicted_disputes bookings/booking_warnings cost/owed_warning bookings/booking_effect actions/effect_json debts/debt_warning
-- The effect of book_difference. A case is booked whole. Approval limits apply to the largest total of one currency.
create or replace function tekil.preview_booking(object_id text, amount_minor bigint) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    look tekil.action_look;
    c tekil.reconciliation_case;
    entries tekil.effect_preview[];
    bookings jsonb;
begin
    select * into c from tekil.reconciliation_case x where x.case_id = case when object_id ~ '^[0-9]{1,18}$' then object_id::bigint end;
    if not found then
        look.code := 'no_such_object';
        return look;
    end if;
    look.object_id := c.case_id::text;
    look.operation_id := (select p.operation_id from tekil.payment p where p.operation_id = c.operation_id);
    look.object_version := (select count(*) from tekil.reconciliation_case_fact f where f.case_id = c.case_id);
    look.facts := jsonb_build_object('kind', c.kind, 'state', c.state);
    if c.kind = 'dispute_contradicted' then
        select e.amount_minor, e.currency, e.warnings, e.code, e.effect || jsonb_build_object('caseKind', c.kind, 'bookings',
                   jsonb_build_array(jsonb_build_object('kind', 'chargeback', 'amountMinor', -e.amount_minor, 'currency', e.currency)))
          into look.amount_minor, look.currency, look.warnings, look.code, look.effect
          from tekil.contradicted_disputes(c) d, tekil.preview_dispute_entry(c.operation_id::text, d.amount_minor, d.entry) e
         where c.state = 'open' limit 1;
        look.code := case when not found then 'object_state' when amount_minor <> look.amount_minor then 'amount_invalid' else look.code end;
        return look;
    end if;
    select array_agg(row (null, 'entry', b.ordinality * 2 + s.line, case when s.account ~ '^[0-9]' then s.account::bigint end,
                          s.sign * abs((b.m).amount_minor), (b.m).currency, null, jsonb_build_object('purpose', s.account))::tekil.effect_preview),
           jsonb_agg(jsonb_build_object('kind', (b.m).kind, 'amountMinor', (b.m).amount_minor, 'currency', (b.m).currency,
               'providerReference', (b.m).reference) order by b.ordinality) filter (where s.sign = 1),
           case when bool_or((b.m).kind <> 'adjustment' and s.account = 'suspense') then '["uses_suspense"]' else '[]' end::jsonb
      into entries, bookings, look.warnings
      from tekil.booking_effect(c) with ordinality b
     cross join lateral (values (-1, b.debit, -1), (0, b.credit, 1)) s (line, account, sign)
     where c.state = 'open';
    select sum(e.amount_minor), e.currency into look.amount_minor, look.currency
      from unnest(entries) e join tekil.currency u on u.code = e.currency where e.amount_minor > 0
     group by e.currency, u.exponent order by sum(e.amount_minor) / 10::numeric ^ u.exponent desc, e.currency limit 1;
    if bookings @> '[{"kind":"reversal"}]' and (
           exists (select from tekil.refund r where r.operation_id = c.operation_id and r.status = 'Completed' and r.reversed_at is null
                      and bookings @> jsonb_build_array(jsonb_build_object('amountMinor', -r.amount_minor)))
           or exists (select from tekil.reconciliation_case o
                       where o.operation_id = c.operation_id and o.kind in ('duplicate_charge', 'amount_mismatch'))) then
        look.warnings := look.warnings || '["similar_movement"]';
    end if;
    look.warnings := look.warnings || tekil.owed_warning(c, 'refund_stays_due') || tekil.booking_warnings(c)
        || tekil.debt_warning(entries || tekil.held_entries(c.case_id));
    look.code := case when entries is null then 'object_state' when preview_booking.amount_minor <> look.amount_minor then 'amount_invalid' end;
    look.effect := tekil.effect_json(entries) || jsonb_build_object('before', jsonb_build_object('case', 'open'),
        'after', jsonb_build_object('case', 'resolved'), 'caseKind', c.kind, 'bookings', bookings);
    return look;
end
$$;
revoke all on function tekil.preview_booking(text, bigint) from public;
