-- Takes back what these lines were matched to, and keeps it as a reversal.
create or replace function tekil.reverse_matches(line_ids bigint[], reversed_by text, reason text) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.settlement_reversal (line_id, payment_id, leg_id, part, rule, amount_minor, matched_at, reversed_at, reversed_by,
        reason)
    select m.line_id, m.payment_id, m.leg_id, m.part, m.rule, m.amount_minor, m.at, clock_timestamp(), reverse_matches.reversed_by,
           reverse_matches.reason
      from tekil.settlement_match m where m.line_id = any (line_ids);
    delete from tekil.settlement_match m where m.line_id = any (line_ids);
$$;
revoke all on function tekil.reverse_matches(bigint[], text, text) from public;
grant execute on function tekil.reverse_matches(bigint[], text, text) to tekil_engine;
