-- Looks again at the chargebacks of payments whose charge this file tells: which charge is the payment's own is known better now, and with
-- it what was charged back of it.
create or replace function tekil.review_chargebacks(file_id bigint) returns void
    language sql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    update tekil.settlement_consequence c set state = 'pending', outcome = null, ended_at = null, next_at = clock_timestamp()
      from tekil.settlement_line b
     where b.provider_id = (select f.provider_id from tekil.settlement_file f where f.file_id = review_chargebacks.file_id)
       and b.kind = 'chargeback' and b.file_id <> review_chargebacks.file_id
       and (select count(*) from tekil.settlement_line l
             where l.payment_id = b.payment_id and l.kind = 'sale' and l.file_id = review_chargebacks.file_id) > 0
       and c.file_id = b.file_id and c.line_id = b.line_id and c.state = 'done' and not c.is_corrected
$$;
revoke all on function tekil.review_chargebacks(bigint) from public;
grant execute on function tekil.review_chargebacks(bigint) to tekil_engine;
