-- A line settles a payment or refund only if it names it and has its money. Each is settled once.

-- Ends a file's matching once all of its lines are there, for an import that has no steps of its own for that.
create or replace function tekil.match_settlement(file_id bigint, absence_times tstzmultirange default '{(,)}')
    returns setof tekil.settlement_count
    language sql
    set search_path = pg_catalog
as $$
    select tekil.name_open_lines(file_id);
    select * from tekil.finish_matching(file_id, absence_times)
$$;
grant execute on function tekil.match_settlement to tekil_engine;

-- Ties a file's open lines to the payments and refunds that their references name. It is one step for the whole file,
-- because an acquirer's reference must be unique in it. tekil.match_payment_lines and tekil.finish_matching match them.
create or replace function tekil.name_open_lines(file bigint) returns void
    language sql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
    select tekil.name_lines((select f.provider_id from tekil.settlement_file f where f.file_id = file),
                            array_agg(c.line_id order by c.line_id))
      from tekil.settlement_consequence c
     cross join lateral (select * from tekil.settlement_line x where x.line_id = c.line_id offset 0) l
     where c.file_id = file and c.state in ('held', 'pending') and not c.is_corrected and l.kind <> 'entry'
       and (l.payment_id is null or l.kind in ('refund', 'refund_reversal', 'void') and l.refund_id is null)
    having count(*) > 0
$$;
grant execute on function tekil.name_open_lines to tekil_engine;

-- Follows tekil.name_open_lines: pairs refunds, matches what is settled by several lines, and notes the file's payouts
-- and what it lacks. Returns the matches by rule; a row "held": the import is to be refused (tekil.give_way). Absent
-- payments are looked for only among those created at `absence_times`. A row "other_currency" is a line that is not in
-- its payment's currency: both codes and its physical line, then its record.
create or replace function tekil.finish_matching(file bigint, absence_times tstzmultirange)
    returns setof tekil.settlement_count
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    named bigint[];
    refund_lines bigint[];
    counted tekil.settlement_count;
begin
    select array_agg(c.consequence_id), array_agg(c.line_id) filter (where l.kind <> 'sale' and l.refund_id is null)
      into named, refund_lines
      from tekil.settlement_consequence c
     cross join lateral (select * from tekil.settlement_line x where x.line_id = c.line_id offset 0) l
     where c.file_id = file and c.state in ('held', 'pending') and not c.is_corrected and l.payment_id is not null
       and (c.payment_id is null or l.kind in ('refund', 'refund_reversal', 'void'));
    if refund_lines is not null then
        perform tekil.pair_refunds(refund_lines);
    end if;
    if named is not null then
        for counted in select * from tekil.match_open_lines(file, named) loop
            return next counted;
            if counted.what = 'held' then
                return;
            end if;
        end loop;
    end if;
    return query select * from tekil.match_rest((
        select array_agg(c.line_id) from tekil.settlement_consequence c
         where c.file_id = file and c.state in ('held', 'pending') and c.line_id is not null and not c.is_corrected));
    perform tekil.refuse_instalments(file);
    perform tekil.review_chargebacks(file);
    perform tekil.end_settled_lines(array(
        select c.consequence_id from tekil.settlement_consequence c
         where c.file_id = file and c.state in ('held', 'pending')));
    return query
    select 'other_currency', l.currency || p.currency || l.physical_line, l.record_no::bigint
      from tekil.settlement_consequence c
     cross join lateral (select * from tekil.settlement_line x where x.line_id = c.line_id offset 0) l
     cross join lateral (select x.currency from tekil.payment x where x.operation_id = l.payment_id offset 0) p
     where c.file_id = file and c.state in ('held', 'pending') and not c.is_corrected and l.currency <> p.currency
     order by l.record_no;
    perform tekil.match_withdrawals(f) from tekil.settlement_file f where f.file_id = file;
    perform tekil.note_payouts(file);
    perform tekil.close_explained_cases(f.provider_id) from tekil.settlement_file f where f.file_id = file;
    return query select * from tekil.note_absences(file, absence_times);
    perform tekil.check_fees(file); -- which may be held by now
end
$$;
grant execute on function tekil.finish_matching to tekil_engine;

-- Matches lines whose payment or refund is known and whose money is the same: one line a leg, the first of the file first,
-- by the unique indexes. With is_ended only legs that are Completed, else only those that have not ended.
-- Everything is looked up by key, row by row: a plan for a batch must not depend on how large the tables were yesterday.
create or replace function tekil.match_lines(line_ids bigint[], is_ended boolean) returns setof tekil.settlement_count
    language sql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    with made as (
        insert into tekil.settlement_match (line_id, payment_id, leg_id, part, rule, amount_minor, at, imported_with)
        select l.line_id, l.payment_id, coalesce(l.refund_id, l.payment_id), w.part, w.rule, abs(l.amount_minor), clock_timestamp(),
               (select f.file_id from tekil.settlement_file f where f.file_id = l.file_id and f.state = 'importing')
          from unnest(line_ids) with ordinality as i (line_id, place)
          cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
          cross join lateral (
              select p.status, p.currency, coalesce(p.captured_minor, p.amount_minor) as money, p.provider_reference
                from tekil.payment p where l.kind = 'sale' and p.operation_id = l.payment_id
                 and not tekil.may_have_surcharge(p.stage, l.instalments, l.other_refs)
              union all
              -- Many sources write the payment's reference beside a refund, and the refund's own in another place.
              select r.status, r.currency, -r.amount_minor,
                     case when l.named_by <> 'modification'
                               and l.provider_ref is distinct from (select o.provider_reference from tekil.payment o where o.operation_id = r.operation_id)
                               and (select min(s.line_id) from tekil.settlement_line s
                                     where s.payment_id = r.operation_id and s.kind = 'sale' and s.provider_ref = l.provider_ref) is null
                          then r.provider_reference end
                from tekil.refund r where l.kind in ('refund', 'void') and r.refund_id = l.refund_id
              offset 0) p
          -- The last or the first one has what the division leaves over; their sum is looked at once all are there.
          cross join lateral (select l.instalments > 1 and l.instalment between 1 and l.instalments
                                     and abs(l.amount_minor - p.money / l.instalments) < l.instalments as is_instalment) n
          cross join lateral (select
              case when n.is_instalment and l.amount_minor <> p.money then l.instalment else 0 end as part,
              case when l.amount_minor = p.money then case
                       when l.kind <> 'sale' then 'R4'
                       when l.provider_ref = p.provider_reference or l.named_by in ('operation', 'provider') then 'R3'
                       when l.named_by = 'merchant' then 'R5' else 'R6' end
                   when n.is_instalment then 'R7'
                   when l.is_computed and p.status = 'Completed' and abs(l.amount_minor::numeric - p.money) = 1 then 'R9' end as rule) w
         where l.is_booked and l.currency = p.currency and w.rule is not null
           and case when is_ended then p.status = 'Completed' else p.status in ('Unknown', 'Processing') end
           -- What the provider knows by another reference is another charge, until nothing better is found (tekil.match_rest). What has
           -- not ended may have got a new one; then more than the order has to name it.
           and (l.provider_ref is null or p.provider_reference is null or l.provider_ref = p.provider_reference or n.is_instalment
                or p.status <> 'Completed' and (l.named_by = 'operation' or l.kind = 'sale' and l.named_by <> 'merchant')
                or tekil.has_reference(coalesce(l.refund_id, l.payment_id),
                                       array[l.provider_ref, l.other_refs ->> 'rrn', l.other_refs ->> 'arn']))
           -- A leg is settled whole or in parts. (No "not exists": as a join it may read the whole index for each line.)
           and (select bool_and((m.part = 0) = (w.part = 0)) from tekil.settlement_match m
                 where m.leg_id = coalesce(l.refund_id, l.payment_id)) is not false
         order by i.place
        on conflict do nothing
        returning rule)
    select 'match', m.rule, count(*) from made m group by m.rule
$$;
grant execute on function tekil.match_lines(bigint[], boolean) to tekil_engine;

-- Matches what no line alone can settle, of payments that these lines are about: several captures that are the payment
-- together, also from earlier files, each counted once however often it is exported; and a charge that the provider knows by another reference than it told us, where
-- there is no better one.
create or replace function tekil.match_rest(line_ids bigint[]) returns setof tekil.settlement_count
    language sql strict -- null for no ids saves planning it
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    with paid as (
        select distinct l.payment_id from tekil.settlement_line l
         where l.line_id = any (line_ids) and l.payment_id is not null and l.kind = 'sale' and l.is_booked
           and l.other_refs -> 'itemRemainder' is null
           and (select m.line_id from tekil.settlement_match m where m.line_id = l.line_id) is null),
    rest as (
        select l.line_id, l.file_id, l.payment_id, l.amount_minor, l.named_by, p.money,
               row_number() over (partition by l.payment_id order by l.line_id) as part,
               count(*) over (partition by l.payment_id) as parts,
               sum(l.amount_minor) over (partition by l.payment_id) as together
          from paid d
          cross join lateral (select p.currency, coalesce(p.captured_minor, p.amount_minor) as money
                                from tekil.payment p where p.operation_id = d.payment_id and p.status <> 'Failed' offset 0) p
          join tekil.settlement_line l on l.payment_id = d.payment_id and l.kind = 'sale' and l.is_booked
           and l.currency = p.currency
         where (select min(m.part) from tekil.settlement_match m where m.leg_id = d.payment_id) is null
           and not exists (select from tekil.told_elsewhere(l)) and not tekil.is_given_back(l)),
    made as (
        insert into tekil.settlement_match (line_id, payment_id, leg_id, part, rule, amount_minor, at, imported_with)
        select r.line_id, r.payment_id, r.payment_id, case when r.amount_minor = r.money then 0 else r.part end,
               case when r.amount_minor = r.money then 'R3' else 'R8' end, r.amount_minor, clock_timestamp(),
               (select f.file_id from tekil.settlement_file f where f.file_id = r.file_id and f.state = 'importing')
          from rest r
         where r.amount_minor = r.money and r.named_by = 'operation'
            or r.parts > 1 and r.together = r.money and r.amount_minor > 0
         order by r.line_id
        on conflict do nothing
        returning rule)
    select 'match', m.rule, count(*) from made m group by m.rule
    union all
    select * from tekil.match_items(line_ids)
$$;
grant execute on function tekil.match_rest(bigint[]) to tekil_engine;

-- Matches the lines of these consequences, after references have named their payments. Returns the matches by rule, or a row "held"
-- if the import is to be refused (tekil.give_way).
create or replace function tekil.match_open_lines(file_id bigint, consequence_ids bigint[]) returns setof tekil.settlement_count
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    lines constant bigint[] := array(
        select c.line_id from tekil.settlement_consequence c where c.consequence_id = any (consequence_ids) order by c.line_id);
begin
    return query select * from tekil.give_way(match_open_lines.file_id, tekil.held_beside(lines));
    if found then
        return;
    end if;
    return query select * from tekil.match_lines(lines, true);
    return query select * from tekil.match_lines(lines, false);
    update tekil.settlement_consequence c set payment_id = (select l.payment_id from tekil.settlement_line l where l.line_id = c.line_id)
     where c.consequence_id = any (consequence_ids);
end
$$;
grant execute on function tekil.match_open_lines to tekil_engine;

-- Takes the last instalment of a Completed payment back where all are there and are together another sum than the payment: what
-- follows is decided when its line is looked at. An Unknown one they do not complete (tekil.judge_lines).
create or replace function tekil.refuse_instalments(file_id bigint) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
declare
    wrong constant bigint[] := array(
        select max(l.line_id)
          from tekil.settlement_file f
          join tekil.settlement_match m on m.rule = 'R7' and m.at >= f.imported_at
          join tekil.settlement_line l on l.line_id = m.line_id and l.file_id = f.file_id
          join tekil.payment p on p.operation_id = m.leg_id and p.status = 'Completed'
         cross join lateral (select count(*) as parts, sum(x.amount_minor) as together
                               from tekil.settlement_match x where x.leg_id = m.leg_id) t
         where f.file_id = refuse_instalments.file_id and t.parts = l.instalments
           and t.together <> coalesce(p.captured_minor, p.amount_minor)
         group by m.leg_id);
begin
    if cardinality(wrong) = 0 then
        return;
    end if;
    perform tekil.reverse_matches(wrong, 'tekil', 'its instalments are together another sum than the payment');
    insert into tekil.settlement_consequence (file_id, line_id, payment_id, state, next_at)
    select l.file_id, l.line_id, l.payment_id, case f.consequences when 'held' then 'held' else 'pending' end, clock_timestamp()
      from tekil.settlement_line l join tekil.settlement_file f on f.file_id = l.file_id
     where l.line_id = any (wrong)
       and not exists (select from tekil.settlement_consequence c where c.file_id = l.file_id and c.line_id = l.line_id);
end
$$;
grant execute on function tekil.refuse_instalments(bigint) to tekil_engine;

-- Whether another file has settled this line's charge in another way: whole where this tells an instalment, or the reverse. It is the same where
-- the provider's reference or the instant is the same, and no reference differs. Its text has no settings of its own, so that a
-- statement over many lines takes it in.
create or replace function tekil.is_told_in_parts(told tekil.settlement_line) returns boolean
    language sql stable
begin atomic
    select exists (
        select from tekil.settlement_match o join tekil.settlement_line x on x.line_id = o.line_id
         where o.leg_id = (told).payment_id and x.file_id <> (told).file_id
           and (x.event_at = (told).event_at or x.provider_ref = (told).provider_ref)
           and (x.provider_ref <> (told).provider_ref) is not true
           and case when (told).instalments > 1
                    then o.part = 0 and abs((told).amount_minor - o.amount_minor / (told).instalments) < (told).instalments
                    else o.rule = 'R7' and x.instalments > 1
                         and abs(o.amount_minor - (told).amount_minor / x.instalments) < x.instalments end);
end;
grant execute on function tekil.is_told_in_parts(tekil.settlement_line) to tekil_engine;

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
grant execute on function tekil.charge_lines(uuid) to tekil_engine;

-- Whether this line is a second charge of its payment that the provider has given back: its case is over. Its text has no settings of its own,
-- so that a statement over many lines takes it in. The truth is that of tekil.judge_lines.
create or replace function tekil.is_given_back(told tekil.settlement_line) returns boolean
    language sql stable
begin atomic
    select exists (
        select from tekil.reconciliation_case_fact f join tekil.reconciliation_case c on c.case_id = f.case_id
         where f.kind = 'duplicate_charge' and f.subject = (told).payment_id and c.state = 'resolved'
           and f.truth = coalesce((told).provider_ref, case (told).occurrence when 1 then (told).line_key::text
                                                       else md5((told).line_key || ' ' || (told).occurrence)::uuid::text end));
end;
grant execute on function tekil.is_given_back(tekil.settlement_line) to tekil_engine;
