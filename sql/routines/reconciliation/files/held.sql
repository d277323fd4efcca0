-- A held file waits for approval and has moved no money, so it can be withdrawn without a trace in the ledger.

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
grant execute on function tekil.withdraw_settlement(bigint[], text) to tekil_engine;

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
grant execute on function tekil.withdraw_rejected() to tekil_engine;

-- What becomes of held files that tell what this file tells, too: before one that waits for nobody they give way. Two that
-- wait never share anything, or what one of them says would go with the other: then a row names the earlier one, and the
-- import is to be refused.
create or replace function tekil.give_way(file_id bigint, held bigint[]) returns setof tekil.settlement_count
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    if cardinality(held) = 0 then
        return;
    end if;
    if (select f.consequences from tekil.settlement_file f where f.file_id = give_way.file_id) = 'held' then
        return query select 'held', h.name || ', ' || tekil.utc_text(h.imported_at), 1::bigint
                       from tekil.settlement_file h where h.file_id = any (held) order by h.file_id limit 1;
    else
        perform tekil.withdraw_settlement(held, 'a file that waits for nobody tells the same');
        update tekil.settlement_turn t set has_withdrawn = true
         where t.provider_id = (select f.provider_id from tekil.settlement_file f where f.file_id = give_way.file_id);
    end if;
end
$$;
grant execute on function tekil.give_way(bigint, bigint[]) to tekil_engine;

-- The held files whose lines have settled what these lines are about.
create or replace function tekil.held_beside(line_ids bigint[]) returns bigint[]
    language sql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    select array(
        select distinct h.file_id
          from unnest(line_ids) i (line_id)
          cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
          cross join lateral (select * from tekil.settlement_match x where x.leg_id = coalesce(l.refund_id, l.payment_id) offset 0) m
          cross join lateral (select * from tekil.settlement_line x where x.line_id = m.line_id offset 0) h
          join tekil.settlement_file f on f.file_id = h.file_id and f.consequences = 'held' and f.state = 'imported'
         where h.file_id <> l.file_id)
$$;
grant execute on function tekil.held_beside(bigint[]) to tekil_engine;
