-- needs: operations/close_operations payments/payment_json ledger/post_effects ledger/charge_effect ledger/release_effect
-- A charge's finish: writes the decided states to the payments, with history, messages, postings and counters. Accounts and
-- counters come last, because other batches wait for their locks.
create or replace function tekil.finish_charges(decided tekil.finish_row[], instance uuid, moment timestamptz)
    returns table (operation_id uuid, status text, response_status smallint, response_body text)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    captured uuid[];
    failed uuid[];
    has_open boolean;
    effects tekil.effect_row[];
begin
    select array_agg(l.operation_id) filter (where l.becomes = 'Completed'), array_agg(l.operation_id) filter (where l.becomes = 'Failed'),
           bool_or(l.becomes in ('Processing', 'Unknown'))
      into captured, failed, has_open
      from (select d.operation_id, d.becomes from unnest(decided) d join tekil.payment p on p.operation_id = d.operation_id
             order by p.operation_id for no key update of p) l;
    if has_open then
        -- News about an Unknown payment, such as a charge of another amount, replaces what was known before.
        update tekil.payment p
           set unknown_reason = d.code, provider_reference = d.reference, version = p.version + 1, updated_at = moment
          from unnest(decided) d
         where p.operation_id = d.operation_id and d.was = 'Unknown' and d.outcome = 'unknown' and d.reference is not null
           and (p.unknown_reason, p.provider_reference) is distinct from (d.code, d.reference);
        update tekil.stored_reservation b set is_indexed = true
          from unnest(decided) d where b.operation_id = d.operation_id and d.becomes = 'Unknown' and d.was = 'Processing';
        return query select d.operation_id, d.was, null::smallint, null from unnest(decided) d where d.becomes = d.was;
    end if;

    return query
    with changed as (
        update tekil.payment p
           set status = d.becomes, provider_reference = coalesce(d.reference, p.provider_reference),
               decline_code = case when d.outcome = 'declined' then coalesce(d.code, 'declined') end,
               failure_code = case when d.becomes = 'Failed' then case d.outcome when 'expired' then 'not_sent'
                                  when 'refused' then 'provider_refused' when 'not_found' then 'not_charged' end end,
               unknown_reason = case when d.becomes = 'Unknown' or d.outcome = 'not_found' then coalesce(d.code, 'no_answer')
                                     else p.unknown_reason end,
               message_sequence = p.message_sequence + 1, version = p.version + 1, updated_at = moment,
               completed_at = case when d.becomes <> 'Unknown' then moment end
          from unnest(decided) d
         where p.operation_id = d.operation_id and d.becomes <> d.was
        returning p.operation_id, p.status, p.version, p.message_sequence, p.provider_reference, d.was, coalesce(d.code, d.outcome) as cause,
                  tekil.payment_json(p.operation_id, p.status, p.invoice_id, p.invoice_is_number, p.amount_minor, p.currency,
                      (select u.exponent from tekil.currency u where u.code = p.currency), p.provider_reference, p.decline_code,
                      p.failure_code, p.created_at, p.completed_at, p.metadata) as body),
    history as (
        insert into tekil.payment_state_change (operation_id, version, from_status, to_status, cause, instance_id, at, provider_reference)
        select c.operation_id, c.version, c.was, c.status, c.cause, instance, moment, c.provider_reference from changed c),
    messages as (
        insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at)
        select c.operation_id, c.message_sequence, 'Payment' || c.status, case when c.status = 'Unknown' then c.body end, moment, moment
          from changed c)
    select c.operation_id, c.status, case c.status when 'Completed' then 201::smallint when 'Failed' then 402::smallint end,
           case when c.status <> 'Unknown' then c.body end
      from changed c;
    perform tekil.close_operations(decided, moment);

    if captured is not null then
        effects := array(select row (e.*)::tekil.effect_row from tekil.charge_effect(captured) e);
    end if;
    if failed is not null then
        delete from tekil.business_identity b using unnest(failed) as f (operation_id)
          join tekil.payment p on p.operation_id = f.operation_id
         where b.merchant_id = p.merchant_id and b.invoice_id = p.invoice_id collate "C"
           and b.payment_type = p.payment_type collate "C" and b.operation_id = p.operation_id;
        -- A payment that may have been captured after all gets a few more inquiries.
        insert into tekil.late_inquiry (operation_id, provider_id, due_at)
        select p.operation_id, p.provider_id, moment + interval '10 seconds'
          from unnest(failed) as f (operation_id)
          join tekil.payment p on p.operation_id = f.operation_id
          join tekil.provider v on v.provider_id = p.provider_id and v.can_inquiry
         cross join lateral (select count(*) as attempts, count(*) filter (where a.state <> 'not_sent') as sent
                               from tekil.provider_attempt a where a.operation_id = p.operation_id) a
         where p.failure_code = 'not_charged' or p.decline_code is not null and a.sent > 1
            -- An undetected restore may have lost its attempt.
            or p.failure_code = 'not_sent' and (a.attempts > 0 or p.created_at < pg_postmaster_start_time())
        on conflict do nothing;
        effects := effects || array(select row (e.*)::tekil.effect_row from tekil.release_effect(failed) e);
    end if;
    if cardinality(effects) > 0 then
        perform tekil.post_effects(effects, 'charge', 'engine ' || instance, moment);
    end if;

    insert into tekil.payment_flow as f (second, instance_id, step, from_status, to_status, currency, payments, amount_minor)
    select date_trunc('second', moment), instance, 'finish', d.was, d.becomes, d.currency, count(*), sum(d.amount_minor)
      from unnest(decided) d where d.becomes <> d.was
     group by d.was, d.becomes, d.currency order by d.was, d.becomes, d.currency
    on conflict on constraint payment_flow_pkey
    do update set payments = f.payments + excluded.payments, amount_minor = f.amount_minor + excluded.amount_minor;
end
$$;
revoke all on function tekil.finish_charges from public;
grant execute on function tekil.finish_charges to tekil_engine;
