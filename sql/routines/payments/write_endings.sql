-- needs: payments/finish_row ledger/post_effects ledger/charge_effect ledger/release_effect
-- Writes the transitions of a batch: history, payment, message, the record of an ended payment, what each end posts, and
-- the counters. Accounts and counters come last, because other batches wait for their locks.
create or replace function tekil.write_endings(decided tekil.finish_row[], captured uuid[], failed uuid[], instance uuid,
    moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    effects tekil.effect_row[];
begin
    with changed as (select * from unnest(decided) d where d.becomes <> d.was),
    history as (
        insert into tekil.payment_state_change (operation_id, version, from_status, to_status, cause, instance_id, at,
                                                provider_reference)
        select c.operation_id, c.version, c.was, c.becomes, coalesce(c.code, c.proof), instance, moment, c.payment_reference
          from changed c),
    messages as (
        insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at)
        select c.operation_id, c.sequence, 'Payment' || c.becomes, case when c.completed_at is null then c.body end, moment, moment
          from changed c),
    closed as (
        update tekil.idempotency_record r
           set status = c.becomes, completed_at = c.completed_at, response_status = case c.becomes when 'Completed' then 201 else 402 end,
               lease_holder = null, locked_until = null, lease_epoch = r.lease_epoch + 1, payment_method = null, buyer = null,
               claim_event = null, claimed_by = null
          from changed c
         where r.merchant_id = c.merchant_id and r.idempotency_key = c.idempotency_key and c.completed_at is not null)
    update tekil.payment p
       set status = c.becomes, provider_reference = c.payment_reference,
           decline_code = c.decline_code, failure_code = c.failure_code,
           unknown_reason = case when c.becomes = 'Unknown' or c.proof = 'not_found' then coalesce(c.code, 'no_answer')
                                 else p.unknown_reason end,
           message_sequence = c.sequence, version = c.version, updated_at = moment, completed_at = c.completed_at
      from changed c
     where p.operation_id = c.operation_id;

    if cardinality(captured) > 0 then
        effects := array(select row (e.*)::tekil.effect_row from tekil.charge_effect(captured) e);
    end if;
    if cardinality(failed) > 0 then
        delete from tekil.business_identity b using unnest(failed) as f (operation_id)
          join tekil.payment p on p.operation_id = f.operation_id
         where b.merchant_id = p.merchant_id and b.invoice_id = p.invoice_id collate "C"
           and b.payment_type = p.payment_type collate "C" and b.operation_id = p.operation_id;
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
revoke all on function tekil.write_endings(tekil.finish_row[], uuid[], uuid[], uuid, timestamptz) from public;
grant execute on function tekil.write_endings(tekil.finish_row[], uuid[], uuid[], uuid, timestamptz) to tekil_engine;
