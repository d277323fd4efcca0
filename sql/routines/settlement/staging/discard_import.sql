-- Deletes one portion of the hidden rows of a provider's import that has failed, was killed or was a preview.
-- An import that is still running cannot continue afterwards. It runs as the owner: an engine cannot see these rows.
create or replace function tekil.discard_import(provider_id bigint) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set enable_bitmapscan = off
    set jit = off
as $$
declare
    most constant int := 2000;
    file bigint;
    lines bigint[];
begin
    update tekil.settlement_turn t set is_abandoned = true
     where t.provider_id = discard_import.provider_id and t.staged_file_id is not null
    returning t.staged_file_id into file;
    if file is null then
        return;
    end if;
    delete from tekil.settlement_consequence_all c
     where c.ctid = any (array(select x.ctid from tekil.settlement_consequence_all x where x.file_id = file limit most));
    if not found then
        delete from tekil.settlement_repeat_all r
         where r.ctid = any (array(select x.ctid from tekil.settlement_repeat_all x where x.file_id = file limit most));
    end if;
    if not found then
        delete from tekil.settlement_reject_all r
         where r.ctid = any (array(select x.ctid from tekil.settlement_reject_all x where x.file_id = file limit most));
    end if;
    if not found then
        delete from tekil.payout_line_all p
         where p.ctid = any (array(select x.ctid from tekil.payout_line_all x where x.file_id = file limit most));
    end if;
    if not found then
        delete from tekil.deposit_word_all w
         where w.ctid = any (array(select x.ctid from tekil.deposit_word_all x where x.imported_with = file limit most));
    end if;
    if not found then
        lines := array(select l.line_id from tekil.settlement_line_all l where l.file_id = file limit most);
        delete from tekil.settlement_match_all m where m.line_id = any (lines);
        delete from tekil.deposit_all d where d.line_id = any (lines);
        delete from tekil.settlement_line_all l where l.line_id = any (lines);
    end if;
    if found then
        return;
    end if;
    delete from tekil.settlement_slice s where s.file_id = file;
    update tekil.settlement_turn t set staged_file_id = null, is_abandoned = false where t.provider_id = discard_import.provider_id;
    delete from tekil.settlement_file_all f where f.file_id = file;
end
$$;
revoke all on function tekil.discard_import(bigint) from public;
grant execute on function tekil.discard_import(bigint) to tekil_engine;
