-- needs: cases/close_unconfirmed_lines stages/prompt_inquiry settlement/consequences/settlement_verdict settlement/matching/reverse_matches
-- Writes what a batch of consequences came to. What must wait is looked at again after a pause that grows with each look; the
-- operation that a provider has to be asked for is due at once.
create or replace function tekil.end_consequences(told tekil.settlement_verdict[], instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    moment constant timestamptz := clock_timestamp();
begin
    update tekil.settlement_consequence c
       set state = case when t.verdict in ('wait', 'ask', 'unconfirmed_line') then 'pending' else 'done' end,
           outcome = case when t.verdict in ('wait', 'ask', 'unconfirmed_line') then null else t.verdict end,
           ended_at = case when t.verdict in ('wait', 'ask', 'unconfirmed_line') then null else moment end,
           tries = c.tries + 1, next_at = moment + least(interval '1 second' * 2 ^ least(c.tries, 12), interval '10 minutes')
      from unnest(told) t where c.consequence_id = t.consequence_id;
    -- A line that says the contrary of how its payment ended settles nothing.
    perform tekil.reverse_matches(
        array(select t.line_id from unnest(told) t where t.verdict in ('late_capture', 'refund_contradicted')
                 or t.verdict = 'settled' and t.refund_id is null -- a sale that the provider has voided
                    and (select p.status from tekil.payment p where p.operation_id = t.payment_id) = 'Failed'
                 or t.line_id is not null and (select r.status from tekil.refund r where r.refund_id = t.refund_id) = 'Failed'),
        'engine ' || instance, 'its payment or refund has failed');
    perform tekil.reverse_matches(
        array(select t.line_id from unnest(told) t where t.verdict = 'amount_mismatch'),
        'engine ' || instance, 'the provider took less than the line tells');
    perform tekil.close_unconfirmed_lines(array_agg(t.payment_id), instance)
       from unnest(told) t
      where t.verdict not in ('wait', 'ask', 'unconfirmed_line')
        and (select min(x.case_id) from tekil.reconciliation_case_fact x where x.kind = 'unconfirmed_line' and x.subject = t.payment_id) is not null
     having count(*) > 0;
    update tekil.idempotency_record r set locked_until = moment
     where r.operation_id in (select coalesce(t.refund_id, t.payment_id) from unnest(told) t where t.verdict = 'ask')
       and r.status = 'Unknown' and r.lease_holder is null and r.locked_until > moment;
    perform tekil.prompt_inquiry(a.payment_id) from (select distinct t.payment_id from unnest(told) t where t.verdict = 'ask' order by 1) a;
end
$$;
revoke all on function tekil.end_consequences(tekil.settlement_verdict[], uuid) from public;
grant execute on function tekil.end_consequences(tekil.settlement_verdict[], uuid) to tekil_engine;
