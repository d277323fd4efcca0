-- needs: clearing/clear_lines clearing/claim_lines clearing/clear_payout clearing/report/refresh_clearing_items
-- One batch of the postings that return a clearing account to zero: first the fees and adjustments of applied files, then the payouts
-- that arrived, whose share depends on those lines. With nothing to post, it refreshes the clearing report. Returns whether more is due.
-- It runs as the owner, so an engine cannot choose what is posted.
create or replace function tekil.clear_settlements(instance uuid, most int) returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    posted_by constant text := 'engine ' || instance;
    file tekil.settlement_file;
    lines bigint[] := '{}';
    due tekil.clearing_payout;
begin
    select * into file from tekil.settlement_file f
     where f.cleared_line is not null and f.state = 'imported' and f.consequences <> 'held'
     order by f.file_id limit 1 for no key update skip locked;
    if found then
        if file.kind <> 'statement' and exists (
               select from tekil.provider v join tekil.provider_kind k using (kind)
                where v.provider_id = file.provider_id
                  and (k.funds = 'token' or exists (select from tekil.account a
                                                     where a.kind = 'system' and a.purpose = 'clearing' and a.provider_id = v.provider_id))) then
            lines := array(select l.line_id from tekil.settlement_line l
                            where l.file_id = file.file_id and l.line_id > file.cleared_line order by l.line_id limit most);
            perform tekil.clear_lines(file, lines, posted_by);
            perform tekil.claim_lines(file.provider_id, lines, posted_by);
        end if;
        update tekil.settlement_file f set cleared_line = lines[most] where f.file_id = file.file_id;
        -- A payout may have arrived before the report of its lines.
        update tekil.clearing_payout c set is_due = true
          from tekil.payout p
         where cardinality(lines) > 0 and p.payout_id = c.payout_id and p.provider_id = file.provider_id and not c.is_due
           and (p.file_id = file.file_id or p.names[1] in (select x.reference from tekil.clearing_line x where x.line_id = any (lines)));
        return true;
    end if;
    select * into due from tekil.clearing_payout c where c.is_due limit 1 for no key update skip locked;
    if not found then
        return tekil.refresh_clearing_items(most);
    end if;
    perform tekil.clear_payout(due, posted_by);
    return true;
end
$$;
revoke all on function tekil.clear_settlements(uuid, int) from public;
grant execute on function tekil.clear_settlements(uuid, int) to tekil_engine;
