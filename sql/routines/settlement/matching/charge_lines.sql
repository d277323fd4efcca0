-- needs: settlement/matching/is_given_back
-- The lines that tell a payment's charge: none of a file that waits for two people, and no second charge that was given back.
create or replace function tekil.charge_lines(payment_id uuid) returns setof bigint
    language sql stable
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
    select l.line_id
      from tekil.settlement_line l
      join tekil.settlement_file f on f.file_id = l.file_id and f.consequences <> 'held'
     where l.payment_id = charge_lines.payment_id and l.kind = 'sale'
       and ((select m.line_id from tekil.settlement_match m where m.line_id = l.line_id) is not null or not tekil.is_given_back(l))
     order by l.line_id
$$;
revoke all on function tekil.charge_lines(uuid) from public;
grant execute on function tekil.charge_lines(uuid) to tekil_engine;
