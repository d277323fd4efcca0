-- needs: settlement/consequences/absent_charges settlement/files/settlement_count settlement/matching/charge_window settlement/files/settlement_cover settlement/matching/is_refund_told
-- Notes the payments that a file's provider should have told of by now and did not: those whose whole window is covered
-- without a gap, by this file in part, and that no line names. A Completed one is looked at when the reports reach its due
-- time, which is its end and the provider's grace; payments that have no end are followed until they have
-- one, so that nothing is looked for further back than two days before that. A file that lacks more of them than one in a hundred of its lines is not what it says: it covers nothing, so
-- that it proves of no Unknown payment that it was not charged, and a row tells how many it lacks. Each is a case, unless
-- they are a thousand and more than the file has lines. A file that names no payment of this provider at all may be another
-- one's: where it lacks many Unknown ones it waits for two people, whatever way it came, and a row "waits" tells why.
-- Completed refunds are looked for where the file's source lists refunds. Completed payments are looked for among those created at `created_in`.
create or replace function tekil.note_absences(file_id bigint, created_in tstzmultirange) returns setof tekil.settlement_count
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    most constant int := 1000;
    most_unvouched constant int := 10;
    file tekil.settlement_file;
    cover tstzmultirange;
    grace interval;
    absent uuid[];
    unended uuid[] := '{}';
    unmade uuid[] := '{}';
    lacks boolean;
begin
    select * into file from tekil.settlement_file f where f.file_id = note_absences.file_id;
    if file.covers_to is null then
        return;
    end if;
    cover := tekil.settlement_cover(file.provider_id, file.file_id);
    select v.settlement_grace into grace from tekil.provider v where v.provider_id = file.provider_id;
    absent := array(select a.operation_id from tekil.absent_charges(file.file_id, created_in, greatest(most, file.read_count) + 1) a);
    lacks := cardinality(absent) > greatest(1, file.read_count / 100);
    if lacks then
        update tekil.settlement_file f set covers_from = null, covers_to = null where f.file_id = file.file_id;
        return next row ('cover', 'lacking', cardinality(absent))::tekil.settlement_count;
    end if;
    if cardinality(absent) > greatest(most, file.read_count) then
        return;
    end if;
    if not lacks then
        unended := array(
            select r.operation_id
              from tekil.idempotency_record r cross join lateral (select tekil.charge_window(r.operation_id) as booked_in offset 0) w
             where r.provider_id = file.provider_id and r.status in ('Processing', 'Unknown') and r.kind = 'payment'
               and w.booked_in && tstzrange(file.covers_from, file.covers_to)
               and (select count(*) from tekil.settlement_line l
                     where l.payment_id = r.operation_id and l.kind = 'sale'
                       and (l.file_id = file.file_id
                            or (select h.consequences from tekil.settlement_file h where h.file_id = l.file_id) <> 'held')) = 0);
    end if;
    if cardinality(unended) > most_unvouched
       and not exists (select from tekil.settlement_line l where l.file_id = file.file_id and l.payment_id is not null)
       -- What another file has told as well may be this provider's.
       and (select count(*) from tekil.settlement_line l where l.file_id = file.file_id)
           = file.read_count - file.skipped_count - file.rejected_count then
        file.consequences := 'held';
        file.why := format('it lists no payment of this provider and omits %s Unknown payments', cardinality(unended));
        update tekil.settlement_file f set consequences = file.consequences, why = file.why where f.file_id = file.file_id;
        update tekil.settlement_consequence c set state = 'held' where c.file_id = file.file_id and c.state = 'pending';
        return next row ('waits', file.why, cardinality(unended))::tekil.settlement_count;
    end if;
    if file.covers_refunds and not lacks then
        unmade := array(
            select r.refund_id from tekil.refund r
             where r.provider_id = file.provider_id and r.status = 'Completed'
               and r.created_at between file.covers_from - grace - interval '30 days' and file.covers_to + grace
               and tstzrange(r.created_at - grace, r.completed_at + grace, '[]') <@ cover
               and r.completed_at + grace > file.covers_from
               and not tekil.is_refund_told(r, file.file_id)
             limit most + 1);
        -- An export of charges alone lacks all of them.
        if cardinality(unmade) > most
           or cardinality(unmade) > most_unvouched
              and not exists (select from tekil.settlement_line l where l.file_id = file.file_id and l.kind in ('refund', 'void')) then
            unmade := '{}';
        end if;
    end if;
    insert into tekil.settlement_consequence (file_id, payment_id, refund_id, state, next_at)
    select file.file_id, coalesce(r.operation_id, c.leg_id), r.refund_id, case file.consequences when 'held' then 'held' else 'pending' end,
           clock_timestamp()
      from unnest(unended || absent || unmade) c (leg_id)
      left join lateral (select x.refund_id, x.operation_id from tekil.refund x where x.refund_id = c.leg_id offset 0) r on true
     order by c.leg_id
    -- What a held file lacks and this one too waits for nobody any more.
    on conflict (coalesce(refund_id, payment_id)) where line_id is null and state <> 'done'
    do update set file_id = excluded.file_id, state = excluded.state, next_at = excluded.next_at
     where settlement_consequence.state = 'held' and excluded.state = 'pending';
end
$$;
revoke all on function tekil.note_absences from public;
grant execute on function tekil.note_absences to tekil_engine;
