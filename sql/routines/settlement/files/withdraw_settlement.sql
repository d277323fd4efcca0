-- needs: settlement/matching/reverse_matches
-- Takes back held files: what waits for two people has moved nothing yet, and must not stand in the way of what a trusted
-- file tells, nor of the same content rightly read. Their lines go, so that they can come again; the files' rows stay. Files that
-- are not held are left alone. It runs as the owner: an engine deletes no lines by itself.
create or replace function tekil.withdraw_settlement(file_ids bigint[], reason text) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    held constant bigint[] := array(select f.file_id from tekil.settlement_file f
                                     where f.file_id = any (file_ids) and f.consequences = 'held' and f.state = 'imported'
                                     order by f.file_id for no key update);
begin
    if cardinality(held) = 0 then
        return;
    end if;
    perform tekil.reverse_matches(array(select m.line_id from tekil.settlement_line l join tekil.settlement_match m on m.line_id = l.line_id
                                         where l.file_id = any (held)), 'tekil', reason);
    delete from tekil.settlement_consequence c
     where c.file_id = any (held) or c.line_id in (select l.line_id from tekil.settlement_line l where l.file_id = any (held));
    delete from tekil.deposit_word w where w.line_id in (select l.line_id from tekil.settlement_line l where l.file_id = any (held));
    delete from tekil.deposit d where d.file_id = any (held);
    delete from tekil.payout_line i where i.file_id = any (held);
    delete from tekil.payout_failure x where x.file_id = any (held);
    delete from tekil.payout p where p.file_id = any (held);
    delete from tekil.settlement_repeat r where r.file_id = any (held);
    delete from tekil.settlement_line l where l.file_id = any (held);
    update tekil.settlement_file f
       set state = 'withdrawn', inserted_count = 0, covers_from = null, covers_to = null, version = f.version + 1
     where f.file_id = any (held);
end
$$;
revoke all on function tekil.withdraw_settlement(bigint[], text) from public;
grant execute on function tekil.withdraw_settlement(bigint[], text) to tekil_engine;
