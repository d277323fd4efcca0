-- needs: settlement/files/withdraw_settlement settlement/matching/reverse_matches
-- Takes back a held file whose release people have rejected, so that it stands in nobody's way and its content may come again.
-- A file may have a million lines, and payments wait for whoever works here: one portion a call, the rest with the last one. What went
-- before that counts as skipped. Whether there was one.
create or replace function tekil.withdraw_rejected() returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
as $$
declare
    most constant int := 20000;
    rejected constant bigint := (
        select f.file_id from tekil.settlement_file f
         where f.consequences = 'held' and f.state = 'imported'
           and exists (select from tekil.action_request r
                        where r.kind = 'apply_settlement' and r.state = 'rejected' and r.object_id = f.file_id::text)
         order by f.file_id limit 1 for no key update of f skip locked);
    portion constant bigint[] := array(select l.line_id from tekil.settlement_line l where l.file_id = rejected limit most);
begin
    if rejected is null then
        return false;
    end if;
    if cardinality(portion) < most then
        perform tekil.withdraw_settlement(array[rejected], 'its release was rejected');
        return true;
    end if;
    perform tekil.reverse_matches(portion, 'tekil', 'its release was rejected');
    delete from tekil.settlement_consequence c where c.file_id = rejected and c.line_id = any (portion);
    delete from tekil.deposit_word w where w.line_id = any (portion);
    delete from tekil.deposit d where d.line_id = any (portion);
    delete from tekil.payout_line i where i.file_id = rejected and i.line_id = any (portion);
    delete from tekil.payout p where p.file_id = rejected;
    delete from tekil.settlement_line l where l.line_id = any (portion);
    update tekil.settlement_file f
       set inserted_count = f.inserted_count - most, skipped_count = f.skipped_count + most, version = f.version + 1
     where f.file_id = rejected;
    return true;
end
$$;
revoke all on function tekil.withdraw_rejected() from public;
grant execute on function tekil.withdraw_rejected() to tekil_engine;
