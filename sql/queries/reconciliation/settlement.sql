-- The import of settlement files, and what follows from it.

-- name: cover
-- Says of which time a file has every booking, in microseconds since 1970, and whether refunds are among them.
update tekil.settlement_file f
   set covers_from = timestamptz 'epoch' + $2::bigint * interval '1 microsecond',
       covers_to = timestamptz 'epoch' + $3::bigint * interval '1 microsecond', covers_refunds = $4
 where f.file_id = $1

-- name: foresee
-- What follows from a file as payments stand now: how many payments, refunds and strange lines, by what it is.
with open as (
    select array_agg(c.consequence_id) filter (where c.line_id is not null) as lines,
           array_agg(c.consequence_id) filter (where c.line_id is null or c.refund_id is not null) as absences
      from tekil.settlement_consequence c
     where c.file_id = $1 and c.state in ('held', 'pending'))
select v.verdict, count(distinct coalesce(v.refund_id, v.subject))
  from open cross join lateral (select j.* from tekil.judge_lines(open.lines) j
                                union all select j.* from tekil.judge_absences(open.absences) j) v
 where v.verdict <> 'settled' group by v.verdict order by v.verdict

-- name: piece
-- One piece of what a person brought.
select p.content from tekil.settlement_piece p where p.upload_id = $1 and p.number = $2

-- name: add_lines
-- Stores and matches one batch of lines. See tekil.add_settlement_lines.
select what, name, times
  from tekil.add_settlement_lines($1, $2, $3::uuid[], $4::int[], $5::uuid[], $6::bigint[], $7::bigint[], $8::text[], $9::text[],
       $10::boolean[], $11::bigint[], $12::text[], $13::bigint[], $14::text[], $15::boolean[], $16::bigint[], $17::text[],
       $18::bigint[], $19::text[], $20::uuid[], $21::text[], $22::text[], $23::text[], $24::text[], $25::text[], $26::int[],
       $27::int[], $28::bigint[], $29::text[], $30::text[], $31::text[], $32::int[], $33::date[], $34::jsonb[], $35::text)

-- name: give_way
-- Withdraws held files ($2) that overlap this one ($1). See tekil.give_way.
select what, name, times from tekil.give_way($1, $2::bigint[])

-- name: match_payouts
-- Matches a batch of payouts to bank entries. See tekil.match_payouts.
select what, name, times from tekil.match_payouts($1::uuid, $2)

-- name: lift_timeout
-- Lets this transaction's statements take as long as they need.
set local statement_timeout = 0

-- name: add_rejects
-- Keeps records that could not be read, with the first of their bytes.
insert into tekil.settlement_reject (file_id, record_no, physical_line, why, raw, reason)
select $1, r.record_no, r.physical_line, r.why, r.raw, r.reason::jsonb
  from unnest($2::bigint[], $3::bigint[], $4::text[], $5::bytea[], $6::text[]) as r (record_no, physical_line, why, raw, reason)

-- name: find_provider
-- Whose file this is: the provider of that name ($1); without one, whose payments its first lines name ($3, $4); else whoever may
-- write so ($2); else any. More than one row: it has to be named, since also a file that tells nothing proves something. The sixth
-- column: its lines are payments of another one than was named. Whether its files by this channel ($5) take effect; those that a person's
-- profile reads do so once a file that this very version ($6) has read was released.
with told as (
    select p.provider_id from tekil.payment p where p.operation_id = any ($3::uuid[])
    union select r.provider_id from tekil.refund r where r.refund_id = any ($3::uuid[])),
placed as (
    select v.provider_id, v.name,
           $5::text = any (v.settlement_trusted)
               and ($6::int is null or exists (select from tekil.settlement_file f
                                                where f.provider_id = v.provider_id and f.profile = $2 and f.profile_version = $6
                                                  and f.state = 'imported' and f.consequences = 'released')) as is_trusted,
           v.settlement_zone,
           to_char(v.settlement_cut_off, 'HH24:MI') as cut_off,
           case when $1::text <> '' then case when v.name = $1 then 0 end
                when v.provider_id in (select t.provider_id from told t) then 1
                when not exists (select from told) and v.provider_id in (
                     select p.provider_id from tekil.payment p where p.invoice_id = any ($4::text[])) then 2
                when coalesce(v.settlement_profile, $2) = $2 then 3 else 4 end as place
      from tekil.provider v where v.kind <> 'internal')
select p.provider_id, p.name, p.is_trusted, p.settlement_zone, p.cut_off,
       exists (select from told) and p.provider_id not in (select t.provider_id from told t),
       (select c.time_zone from tekil.ledger_calendar c)
  from placed p
 where p.place = (select min(o.place) from placed o) order by p.name

-- name: unconfirmed_lines
-- The lines of an applied file ($1) whose effects wait because of an unread column.
select l.line_id, l.record_no, l.kind
  from tekil.settlement_consequence c join tekil.settlement_line l on l.line_id = c.line_id and l.file_id = c.file_id
 where c.file_id = $1 and c.state = 'pending' and l.unread_column is not null

-- name: judge_profile
-- Says whether a version of a profile can be used: its title, or what is wrong with it.
update tekil.settlement_profile p
   set title = $3, problem = $4, reason = $5::jsonb, state = case when $4::text is null then 'usable' else 'refused' end
 where p.name = $1 and p.version = $2 and p.state = 'unchecked'

-- name: written_profiles
-- The profiles that people wrote, each in its latest version that can be used, else in the latest that nobody has judged. Each is
-- one look into the key: a version has up to 64 KiB.
with recursive names as (
    (select p.name from tekil.settlement_profile p order by p.name limit 1)
    union all
    select (select p.name from tekil.settlement_profile p where p.name > n.name order by p.name limit 1) from names n where n.name is not null)
select v.name, v.version, v.content
  from names n
  cross join lateral (select p.name, p.version, p.content from tekil.settlement_profile p
                       where p.name = n.name
                         and p.version = coalesce(
                                 (select max(u.version) from tekil.settlement_profile u
                                   where u.name = n.name and u.version > 0 and u.state = 'usable'),
                                 (select max(u.version) from tekil.settlement_profile u
                                   where u.name = n.name and u.version > 0 and u.state = 'unchecked'))) v
 order by v.name

-- name: find_absence_times
-- Checks the next payments of a staged file's period. See tekil.find_absence_times.
select last_time, ranges from tekil.find_absence_times($1, $2::text::timestamptz, $3::bigint::int)

-- name: folders
-- The folders that providers' files are put into, and how each provider's are read.
select v.name, v.settlement_folder, v.settlement_profile, to_char(v.settlement_cut_off, 'HH24:MI'), v.settlement_zone
  from tekil.provider v
 where v.settlement_folder is not null
 order by v.provider_id

-- name: strangers
-- How many charges no reference ties to a payment, of a file in which none does. Zero at a provider with other traffic.
select count(*) from tekil.settlement_consequence c join tekil.settlement_line l on l.line_id = c.line_id
 where c.file_id = $1 and not c.is_corrected and l.payment_id is null and l.kind = 'sale'
   and not tekil.is_certification(l.provider_id, l.operation_ref, l.merchant_ref, l.provider_ref, l.original_ref,
                                          l.other_refs ->> 'rrn')
   and not (select v.expects_other_traffic from tekil.settlement_file f join tekil.provider v using (provider_id) where f.file_id = $1)
   and not exists (select from tekil.settlement_line n where n.file_id = $1 and n.payment_id is not null)

-- name: commit_and_chain
-- Commits a part of an import, and begins the next transaction at once, so that the session's idle timeout always applies.
commit and chain

-- name: expire_mapping_jobs
-- Erases surveys and draft previews an hour after they ended. They hold a file's cells, and only an open dialog needs them.
update tekil.settlement_job j set result = null, draft = left(j.draft, 0)
 where j.job_id in (select o.job_id from tekil.settlement_job o
                     where (o.kind = 'survey' and o.result is not null or o.draft <> '')
                       and o.ended_at < statement_timestamp() - interval '1 hour'
                     limit 500 for no key update skip locked)

-- name: discard
-- Deletes a portion of one staged file that has no importer in another session, of this provider ($1) or, if that is null, of any.
-- No row: there is no such file.
select tekil.discard_import(f.provider_id)
  from (select s.provider_id
          from (select t.provider_id from tekil.settlement_turn t
                 where t.staged_file_id is not null and t.provider_id = coalesce($1::bigint, t.provider_id) offset 0) s
         where pg_try_advisory_xact_lock('tekil.settlement_turn'::regclass::oid::int, s.provider_id::int) limit 1) f

-- name: let_go_upload
-- Deletes the bytes of one upload: a day after the last piece of an unfinished one, a week after the last job of one that
-- was not imported, and at the end of its retention for an imported one. Results of jobs that imported nothing go too.
with old as (
    select u.upload_id from tekil.settlement_upload u
     where u.state <> 'gone'
       and u.touched_at < clock_timestamp() - case
               when exists (select from tekil.settlement_job j where j.upload_id = u.upload_id and j.file_id is not null)
               then (select s.uploads from tekil.storage s)
               when u.state = 'open' then interval '1 day' else interval '7 days' end
       and not exists (select from tekil.settlement_job j where j.upload_id = u.upload_id and j.state in ('queued', 'running'))
     order by u.touched_at limit 1 for no key update skip locked),
pieces as (delete from tekil.settlement_piece p using old o where p.upload_id = o.upload_id),
seen as (update tekil.settlement_job j set result = null from old o where j.upload_id = o.upload_id and j.file_id is null)
update tekil.settlement_upload u set state = 'gone', touched_at = clock_timestamp() from old o where u.upload_id = o.upload_id
returning u.name

-- name: withdraw_rejected
-- Takes back a held file whose release was rejected; whether there was one. See tekil.withdraw_rejected.
select tekil.withdraw_rejected()

-- name: add_failed_payouts
-- Stores the payouts that a file ($1) of a provider ($2) lists as failed or cancelled.
insert into tekil.payout_failure (file_id, provider_id, reference, amount_minor, currency)
select distinct $1::bigint, $2::bigint, g.reference, abs(g.amount_minor), g.currency
  from unnest($3::text[], $4::bigint[], $5::text[]) as g (reference, amount_minor, currency)

-- name: profile_text
-- The text of one version of a saved profile.
select p.content from tekil.settlement_profile p where p.name = $1 and p.version = $2

-- name: learn_sizes
-- Analyzes the tables that a large import fills. See tekil.learn_sizes.
select tekil.learn_sizes()

-- name: schema27_lines
-- Which of these identities ($2, $3; places count from 1) a provider's ($1) files stored before the profiles were corrected.
select g.place, f.file_id, f.consequences = 'held'
  from unnest($2::uuid[], $3::int[]) with ordinality as g (line_key, occurrence, place)
 cross join lateral (select x.file_id from tekil.settlement_line x
                      where x.provider_id = $1 and x.line_key = g.line_key and x.occurrence = g.occurrence offset 0) l
  join tekil.settlement_file f on f.file_id = l.file_id and f.has_schema27_identity

-- name: apply
-- Applies a batch of what follows from settlement files. See tekil.apply_consequences.
select what, name, times from tekil.apply_consequences($1::uuid, $2::bigint, $3)

-- name: tell_job
-- How far a job is, and that its engine still works on it. Whether it was cancelled; no row: it is not this engine's any more.
update tekil.settlement_job j
   set phase = $4, done_bytes = $5, total_bytes = $6, locked_until = clock_timestamp() + $7::interval
 where j.job_id = $1 and j.lease_holder = $2 and j.lease_epoch = $3 and j.state = 'running'
returning j.cancel_at is not null

-- name: profile_named
-- The profile that people wrote under this name: its latest version that can be used, else the latest that nobody has judged.
select p.name, p.version, p.content from tekil.settlement_profile p
 where p.name = $1 and p.version > 0 and p.state <> 'refused' order by p.state = 'usable' desc, p.version desc limit 1

-- name: show_file
-- Shows a provider's ($1) staged file ($2) to this transaction, and to everybody if it commits so. No row: the file is being discarded.
update tekil.settlement_turn t set staged_file_id = null where t.provider_id = $1 and t.staged_file_id = $2 and not t.is_abandoned

-- name: match_late_aliases
-- Matches imported lines by aliases that became known later. See tekil.match_late_aliases.
select tekil.match_late_aliases(50)

-- name: match_named_lines
-- Matches one portion of a staged file's lines. See tekil.match_named_lines.
select what, name, times from tekil.match_named_lines($1, $2::text::bigint[], $3::text::uuid[], $4::text::uuid[])

-- name: hide_file
-- Hides a provider's ($1) file ($2) before a commit in the middle of its import. Returns the transaction's id, or no row if the import
-- can only commit as a whole.
update tekil.settlement_turn t set staged_file_id = $2 where t.provider_id = $1 and not t.has_withdrawn
returning pg_current_xact_id()::text::bigint

-- name: find_named_lines
-- The next lines of a staged file that the provider's references name. See tekil.find_named_lines.
select last_id, consequence_ids, payment_ids, refund_ids from tekil.find_named_lines($1, $2::bigint, $3::bigint::int, $4::bigint::int)

-- name: known_file
-- The import that had this content, if there was one, and whether it was read by this profile ($3, $4: its version) too. A
-- quarantined one counts for its own profile only. $5: the sums of the new reading.
select f.file_id, f.state, f.name, tekil.utc_text(f.imported_at), f.why, f.consequences,
       f.profile = $3 and f.profile_version is not distinct from $4 as is_read_so, f.has_schema27_identity, f.sums = $5::jsonb as has_same_sums,
       f.reason::text
  from tekil.settlement_file f
 where f.provider_id = $1 and f.content_sha256 = $2::bytea
   and (f.state in ('importing', 'imported') or f.state = 'quarantined' and f.profile = $3)
 order by f.state limit 1

-- name: sum_slice
-- Adds up the next lines of a staged file. See tekil.sum_slice.
select tekil.sum_slice($1, $2::bigint::int)

-- name: end_file
-- Ends a file's import with its counts.
with summed as (delete from tekil.settlement_slice s where s.file_id = $1)
update tekil.settlement_file f set state = 'imported', inserted_count = $2, known_count = $3 where f.file_id = $1

-- name: end_job
-- Ends a job with what came of it. No row: it is not this engine's any more.
update tekil.settlement_job j
   set state = $4, result = $5::jsonb, problem = $6, file_id = $7, reason = $8::jsonb, ended_at = clock_timestamp()
 where j.job_id = $1 and j.lease_holder = $2 and j.lease_epoch = $3 and j.state = 'running'
returning j.job_id

-- name: take_job
-- Takes the oldest job that no other engine ($1) works on, for so long ($2).
with due as (
    select j.job_id from tekil.settlement_job j
     where j.state in ('queued', 'running') and (j.locked_until is null or j.locked_until < clock_timestamp())
     order by j.requested_at, j.job_id limit 1 for no key update skip locked)
update tekil.settlement_job j
   set state = 'running', phase = 'fetching', done_bytes = 0, total_bytes = u.size_bytes, lease_holder = $1,
       lease_epoch = j.lease_epoch + 1, locked_until = clock_timestamp() + $2::interval, tries = j.tries + 1,
       started_at = coalesce(j.started_at, clock_timestamp())
  from due d, tekil.settlement_upload u, tekil.operator o
 where j.job_id = d.job_id and u.upload_id = j.upload_id and o.operator_id = j.requested_by
returning j.job_id, j.lease_epoch, j.kind, u.upload_id, u.name, u.size_bytes, (extract(epoch from u.begun_at) * 1000000)::bigint,
          (select v.name from tekil.provider v where v.provider_id = j.provider_id), j.profile, o.login, j.tries,
          j.sheet, coalesce(j.header_row, 0), j.draft

-- name: give_back_job
-- Leaves a job to whichever engine takes it next, after a pause ($4). $5: it was no fault of the job's.
update tekil.settlement_job j
   set state = 'queued', phase = null, done_bytes = null, total_bytes = null, locked_until = clock_timestamp() + $4::interval,
       tries = j.tries - case when $5 then 1 else 0 end
 where j.job_id = $1 and j.lease_holder = $2 and j.lease_epoch = $3 and j.state = 'running'

-- name: end_lost_jobs
-- Ends jobs that nobody works on any more: cancelled ones, and those that were begun so often ($1) and never ended.
update tekil.settlement_job j
   set state = case when j.cancel_at is null then 'failed' else 'cancelled' end, ended_at = clock_timestamp(),
       problem = case when j.cancel_at is null then $2::text end, reason = case when j.cancel_at is null then $3::jsonb end
 where j.state in ('queued', 'running') and j.locked_until < clock_timestamp() and (j.cancel_at is not null or j.tries >= $1::int)

-- name: waiting
-- Whether more is due now, of one file or of all.
select exists (select from tekil.settlement_consequence c
                where c.state = 'pending' and c.next_at <= clock_timestamp() and ($1::bigint is null or c.file_id = $1))

-- name: posting_progress
-- How far each large file is posted, and how many payouts are left of a pass or a backlog, as sentences.
(select format('%s: %s of %s lines are posted', f.name, f.posted_lines, f.inserted_count)
   from tekil.settlement_file f where f.cleared_line is not null and f.posted_lines is not null and f.state = 'imported'
  order by f.file_id)
union all
select format('payout matching: %s payouts are left', count(*)) from tekil.payout_candidate having count(*) > 0
union all
select format('payout posting: %s payouts are left', count(*)) from tekil.clearing_payout c where c.is_due having count(*) > 100

-- name: confirm_lines
-- Makes these lines ($2) of a file ($1) evidence. See tekil.confirm_lines.
select tekil.confirm_lines($1, $2::bigint[])

-- name: tell_shipped_profiles
-- Shows people the profiles that this engine has: names, texts and titles.
insert into tekil.settlement_profile as p (name, version, content, title, state, at)
select s.name, 0, s.content, s.title, 'usable', clock_timestamp()
  from unnest($1::text[], $2::text[], $3::text[]) as s (name, content, title)
 order by s.name
    on conflict (name, version) do update set content = excluded.content, title = excluded.title, at = excluded.at
 where p.content <> excluded.content

-- name: add_file
-- Begins a file's import, or keeps a file whose proof fails ($16 says why). Held ones with the same content, read otherwise, give way.
with held as materialized (
    select array(select f.file_id from tekil.settlement_file f
                  where f.provider_id = $1 and f.content_sha256 = $8::bytea and f.consequences = 'held' and f.state = 'imported'
                    and $16::text is null) as ids),
gone as materialized (select tekil.withdraw_settlement(h.ids, 'its content was read in another way') as done from held h),
turn as (update tekil.settlement_turn t set has_withdrawn = cardinality(h.ids) > 0 from held h where t.provider_id = $1)
insert into tekil.settlement_file (provider_id, profile, format, kind, name, channel, raw_sha256, content_sha256, content_bytes,
    proof, completeness, findings, sums, read_count, skipped_count, rejected_count, state, why, consequences, imported_by,
    profile_version, members, reason, imported_at, is_layout_checked)
select $1, $2, $3, $4, $5, $6, $7::bytea, $8::bytea, $9::bigint, $10, $11, $12::jsonb, $13::jsonb, $14::bigint, $15::bigint,
       $17::bigint, case when $16::text is null then 'importing' else 'quarantined' end, $16, $18, $19, $20::int,
       $21::jsonb, $22::jsonb, clock_timestamp(), true
  from gone
returning file_id

-- name: clear
-- Posts one batch of fees or one payout of token payments. See tekil.clear_settlements.
select tekil.clear_settlements($1::uuid, $2::int)

-- name: schema27_file
-- The imports of this content ($1) from before the profiles were corrected, for one provider ($2) or, if that is empty, for any.
select f.file_id, v.name, f.name || ', ' || tekil.utc_text(f.imported_at), f.profile, f.format, f.kind,
       f.inserted_count + f.known_count, f.skipped_count, f.rejected_count, f.content_bytes
  from tekil.settlement_file f join tekil.provider v on v.provider_id = f.provider_id
 where f.content_sha256 = $1::bytea and f.has_schema27_identity and f.state = 'imported' and $2::text in ('', v.name)
 order by f.file_id

-- name: match
-- Ends a file's matching. See tekil.finish_matching.
select what, name, times from tekil.finish_matching($1, $2::text::tstzmultirange)

-- name: name_open_lines
-- Finds the payments and refunds of a file's open lines. See tekil.name_open_lines.
select tekil.name_open_lines($1)

-- name: match_payment_lines
-- Matches the lines of a staged file's next payments. See tekil.match_payment_lines.
select what, name, times from tekil.match_payment_lines($1, $2::bigint, $3::bigint::int)

-- name: reference_window
-- When the payments were created that many lines of a staged file may name. See tekil.reference_window.
select made_from::text, made_to::text from tekil.reference_window($1, $2::bigint::int)

-- name: list_references
-- Lists the references of the next payments of that window. See tekil.list_references.
select tekil.list_references($1, $2::text::timestamptz, $3::text::timestamptz, $4::bigint::int)::text

-- name: forget_references
-- Deletes a portion of that list. See tekil.forget_references.
select tekil.forget_references($1, $2::bigint::int)

-- name: release
-- Lets a held file ($1) take effect, since it came by a way that is trusted.
with released as (
    update tekil.settlement_file f set consequences = 'released', version = f.version + 1
     where f.file_id = $1 and f.consequences = 'held' returning f.file_id, f.provider_id),
due as (
    update tekil.settlement_consequence c set state = 'pending', next_at = clock_timestamp()
      from released r where c.file_id = r.file_id and c.state = 'held')
select tekil.grow_payouts(r.file_id), tekil.count_deposits(array(select d.line_id from tekil.deposit d where d.file_id = r.file_id and d.place = 0)),
       tekil.look_for_payouts(r.file_id), tekil.check_fees(r.file_id), tekil.review_chargebacks(r.file_id),
       tekil.close_explained_cases(r.provider_id) from released r

-- name: await_due
-- Returns one of a file's due effects, if any, after waiting for the transaction that has it locked.
-- It locks a single row and holds nothing while it waits, so it cannot deadlock with an engine's batch.
select c.consequence_id from tekil.settlement_consequence c
 where c.consequence_id = (select d.consequence_id from tekil.settlement_consequence d
                            where d.file_id = $1 and d.state = 'pending' and d.next_at <= clock_timestamp() limit 1)
   for share

-- name: leave_queue
-- Releases the session locks of an import.
select pg_advisory_unlock_all()

-- name: take_turn
-- Locks the provider's turn until the transaction ends; waits for a void or for an import whose connection was lost.
-- Returns whether a file is staged.
insert into tekil.settlement_turn (provider_id, taken_at) values ($1, clock_timestamp())
on conflict (provider_id) do update set taken_at = excluded.taken_at
returning staged_file_id is not null

-- name: latest_xid
-- The id after that of the latest finished transaction, which shows how busy the server is.
select pg_snapshot_xmax(pg_current_snapshot())::text::bigint

-- name: discard_statement
-- Deletes a portion of one staged bank statement, for the holder of the statements' lock. No row: there is none.
select tekil.discard_import(s.provider_id) from (select * from tekil.staged_statements() limit 1) s (provider_id)

-- name: unchecked_profiles
-- Profiles that people wrote and nobody has read yet.
select p.name, p.version, p.content from tekil.settlement_profile p where p.state = 'unchecked' order by p.at limit 100

-- name: schema27_profiles
-- The table profiles that read a provider's ($1) files before the shipped profiles were corrected. A custom one comes with its text.
select f.profile, p.content
  from (select distinct x.profile, x.profile_version from tekil.settlement_file x
         where x.provider_id = $1 and x.has_schema27_identity and x.state = 'imported' and x.format = 'csv') f
  left join tekil.settlement_profile p on p.name = f.profile and p.version = f.profile_version
 where f.profile_version is null or p.content is not null
 order by f.profile, f.profile_version

-- name: join_queue
-- Takes the session lock of a provider's ($1) imports, or that of bank statements (0), if it is free. A staged file whose provider's lock
-- is free has lost its importer.
select pg_try_advisory_lock('tekil.settlement_turn'::regclass::oid::int, $1::bigint::int)
