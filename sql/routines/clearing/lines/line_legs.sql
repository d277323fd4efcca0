-- needs: clearing/lines/note_lines clearing/lines/claim_amounts clearing/lines/follow_lines clearing/lines/late_fees clearing/uses_clearing clearing/payouts/queue_foreign_shares unsettled/note_unsettled
-- Records these lines of a report, and returns what the caller must post for them. Safe to repeat. is_last adds the file's repeated lines.
create or replace function tekil.line_legs(file tekil.settlement_file, lines bigint[], is_last boolean) returns tekil.settlement_leg[]
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    owners constant tekil.line_owners := tekil.owners_of_lines(file.provider_id, lines);
    legs tekil.settlement_leg[];
    followed tekil.settlement_leg[];
begin
    if tekil.uses_clearing(file.provider_id) then
        legs := tekil.note_lines(file, lines, owners);
        if exists (select from tekil.clearing_line c where c.line_id = any (lines) and c.claimed_minor is null) then
            legs := legs || tekil.claim_amounts(lines, owners);
        end if;
        if is_last and file.known_count > 0 then
            legs := legs || tekil.late_fees(file.file_id, owners);
        end if;
        perform tekil.note_unsettled(file, lines, owners);
    end if;
    followed := tekil.follow_lines(file, lines, owners);
    insert into tekil.clearing_change
    select l.id from unnest(followed) g,
           lateral (select coalesce(x.payment_id, x.withdrawal_id) from tekil.settlement_line x where x.line_id = g.line_id offset 0) l (id)
     where g.part not like '%fee' and l.id is not null;
    perform tekil.queue_foreign_shares(file.provider_id, min(l.foreign_from)) from unnest(legs || followed) l;
    return legs || followed;
end
$$;
revoke all on function tekil.line_legs from public;
