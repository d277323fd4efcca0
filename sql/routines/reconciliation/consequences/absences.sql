-- What follows when a complete report does not list a payment or refund.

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
grant execute on function tekil.note_absences to tekil_engine;

-- What follows from payments and refunds that complete reports lack. Of a Completed one: a case. An Unknown one was not charged where the
-- reports cover all the time in which it could have been, nothing may be under way, and the last word of a provider that can be
-- asked is "not found", said after that time; until it is, it is to be asked.
create or replace function tekil.judge_absences(consequence_ids bigint[]) returns setof tekil.settlement_verdict
    language sql stable strict -- null for no ids saves planning it
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    select c.consequence_id, c.file_id, null::bigint, p.operation_id, null::uuid, v.verdict, p.operation_id,
           'missing', null::text, p.amount_minor, p.currency,
           jsonb_build_object('fileId', c.file_id, 'file', f.name, 'from', lower(w.booked_in), 'to', upper(w.booked_in))
      from tekil.settlement_consequence c
      join tekil.settlement_file f on f.file_id = c.file_id
      join tekil.payment p on p.operation_id = c.payment_id
      join tekil.provider o on o.provider_id = p.provider_id
      cross join lateral (select tekil.charge_window(p.operation_id) as booked_in offset 0) w
      cross join lateral (select w.booked_in <@ tekil.settlement_cover(p.provider_id, f.file_id) as is_covered offset 0) u
      cross join lateral (select case
          when p.status = 'Failed'
               or exists (select from tekil.settlement_line l join tekil.settlement_file h on h.file_id = l.file_id
                           where l.payment_id = p.operation_id and l.kind = 'sale'
                             and (h.consequences <> 'held' or h.file_id = c.file_id)) then 'settled'
          -- Noted before it had an end: the reports have yet to reach its due time.
          when p.status = 'Completed' and (p.completed_at < f.imported_at or u.is_covered) then 'missing_charge'
          when p.status in ('Completed', 'Processing') or not u.is_covered then 'wait'
          when tekil.may_be_under_way(p.operation_id, true) then 'wait'
          -- What a held file tells is nobody's proof, but nothing is released before people have decided on it.
          when exists (select from tekil.settlement_line l where l.payment_id = p.operation_id and l.kind = 'sale') then 'wait'
          -- A charge of those days that no reference ties to a payment may be this one's.
          when exists (select from tekil.settlement_line l
                        where l.provider_id = p.provider_id and l.kind = 'sale' and l.payment_id is null and l.currency = p.currency
                          and l.amount_minor = p.amount_minor
                          and (l.event_at is null or l.event_at between lower(w.booked_in) - interval '1 day'
                                                                    and upper(w.booked_in) + interval '1 day')) then 'wait'
          -- It may have gone to an earlier provider account, which these reports do not cover.
          when exists (select from tekil.provider_attempt a where a.operation_id = p.operation_id
                          and a.state <> 'not_sent' and tekil.of_earlier_account(a.provider_version, a.started_at, o.account_version, o.switched_until)) then 'settled'
          -- The provider has said that it has it: its own word goes before what a report lacks.
          when not o.can_inquiry and exists (
              select from tekil.provider_attempt a
               where a.operation_id = p.operation_id and a.why in ('pending', 'amount_mismatch', 'posting_failed')) then 'settled'
          when exists (select from tekil.provider_report e
                        where e.operation_id = p.operation_id and (e.code <> 'pending' or not o.can_inquiry)) then 'settled'
          when o.can_inquiry and (
              select k.facts ->> 'proof' = 'not_found' and k.at > upper(w.booked_in) from tekil.key_event k
               where k.merchant_id = p.merchant_id and k.idempotency_key = p.idempotency_key and k.operation_id = p.operation_id
                 and k.kind = 'inquiry' and (k.facts ->> 'proof' <> 'unknown' or k.facts ->> 'code' in ('pending', 'amount_mismatch'))
               order by k.at desc limit 1) is not true then 'ask'
          else 'not_charged' end as verdict) v
     where c.consequence_id = any (consequence_ids) and c.line_id is null and c.refund_id is null
    union all
    select c.consequence_id, c.file_id, null, r.operation_id, r.refund_id,
           case when r.status <> 'Completed' or r.case_id is not null or r.reversed_at is not null
                     or tekil.is_refund_told(r, c.file_id) then 'settled' else 'missing_refund' end, r.operation_id,
           'refund ' || r.refund_id || ' missing', null, - r.amount_minor, r.currency,
           jsonb_build_object('fileId', c.file_id, 'file', f.name, 'refundId', r.refund_id, 'atRiskMinor', r.amount_minor,
               'currency', r.currency)
      from tekil.settlement_consequence c
      join tekil.settlement_file f on f.file_id = c.file_id
      join tekil.refund r on r.refund_id = c.refund_id
     where c.consequence_id = any (consequence_ids)
$$;
grant execute on function tekil.judge_absences(bigint[]) to tekil_engine;

-- Up to `most` Completed payments, created at one of these times, that the provider should have reported by the end of this file and that
-- no line names. A captured authorization counts from its capture.
create or replace function tekil.absent_charges(file_id bigint, created_in tstzmultirange, most bigint)
    returns table (operation_id uuid, created_at timestamptz)
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    file constant tekil.settlement_file := (select f from tekil.settlement_file f where f.file_id = absent_charges.file_id);
    cover constant tstzmultirange := tekil.settlement_cover(file.provider_id, file.file_id);
    grace constant interval := (select v.settlement_grace from tekil.provider v where v.provider_id = file.provider_id);
begin
    return query
    select p.operation_id, p.created_at
      from unnest(created_in * tstzmultirange(tekil.absence_window(file.file_id))) t (times)
     cross join lateral (
           select x.operation_id, x.created_at, x.completed_at from tekil.payment x
            where x.created_at between lower(t.times) and upper(t.times) and x.provider_id = file.provider_id and x.status = 'Completed'
              and (x.stage is null or not exists (select from tekil.payment_step s where s.payment_id = x.operation_id
                                                     and s.kind = 'capture' and s.status = 'Completed'))
           union all
           select s.payment_id, s.created_at, s.completed_at from tekil.payment_step s
            where s.created_at between lower(t.times) and upper(t.times) and s.provider_id = file.provider_id
              and s.kind = 'capture' and s.status = 'Completed'
           offset 0) p
     where p.created_at <@ t.times and tstzrange(p.created_at - grace, p.completed_at + grace, '[]') <@ cover
       and p.completed_at + grace > file.covers_from
       -- A count, because as a join the planner may go through all lines for each payment.
       and (select count(*) from tekil.settlement_line l
             where l.payment_id = p.operation_id and l.kind = 'sale'
               and (l.file_id = file.file_id
                    or (select h.consequences from tekil.settlement_file h where h.file_id = l.file_id) <> 'held')) = 0
     limit most;
end
$$;
grant execute on function tekil.absent_charges to tekil_engine;

-- When the Completed payments were created that a file can lack. Null if the file covers no period.
create or replace function tekil.absence_window(file_id bigint) returns tstzrange
    language sql stable
    set search_path = pg_catalog
as $$
    select tstzrange(f.covers_from - v.settlement_grace - interval '2 days', f.covers_to + v.settlement_grace, '()')
      from tekil.settlement_file f join tekil.provider v on v.provider_id = f.provider_id
     where f.file_id = absence_window.file_id and f.covers_to is not null
$$;
grant execute on function tekil.absence_window to tekil_engine;
