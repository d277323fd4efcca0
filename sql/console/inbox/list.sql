-- A page of the inbox, by time or by weight: the amount (whatever its currency), the amount times its age at :as_of if that is not 0,
-- or with :by_deadline the time left. With it come the count of all pages, whether the assignee is signed out, and whether an engine
-- runs that makes status inquiries.
-- The first page by time takes its rows' times from `hit`, so that it does not pass over the pending operations a second time.
with hit as materialized (
    select u.opened_at from console.inbox u where true
{{where}}
)
select page.item_id, page.opened_us, page.weight::text, :as_of::bigint as as_of_us, (select count(*) from hit) as total,
       (select exists (select from console.engine_instance e where e.state = 'running' and 'recovery' = any (e.roles))) as engine_inquires,
       page.assignee <> all (array(select a.usename::text from pg_stat_activity a where a.datname = current_database() and a.usename is not null))
           and page.assignee is not null as is_away,
       to_jsonb(page)::text as item,
       console.file_says((select console.file_evidence()), page.object_id, page.provider, page.currency, page.amount_minor) as evidence,
       page.provider = any (array(select v.name from console.provider v where v.can_inquiry)) as can_inquire
  from (select u.*, k.weight from console.inbox u
         cross join lateral (select case when :by_deadline::boolean then coalesce((u.details ->> 'deadline_us')::numeric, 9e18)
                                         else coalesce(u.amount_minor * 10::numeric ^ (4 - u.exponent), 0)
                                              * case :as_of::bigint when 0 then 1 else greatest(:as_of::bigint - u.opened_us, 1) end end) k (weight)
         where true
{{where}}
{{after}}
{{order}}
         limit :limit) page
--@ shared u
--@ where unknown
   and u.kind in ('payment', 'refund', 'withdrawal')
--@ where role
   and u.details ->> 'role' = :role
--@ where cause
   and u.status = 'Unknown' and u.provider = :cause_provider and u.cause = :cause_reason
   and u.opened_at >= timestamptz 'epoch' + interval '1 microsecond' * :cause_from::bigint
   and u.opened_at <= timestamptz 'epoch' + interval '1 microsecond' * :cause_to::bigint
--@ where alone
   and u.record_id = any (:ids::uuid[])
--@ where age
   and u.opened_at > timestamptz 'epoch' + interval '1 microsecond' * :age_from::bigint
   and u.opened_at <= timestamptz 'epoch' + interval '1 microsecond' * :age_to::bigint
--@ where operation
   and u.record_id = :operation::uuid
--@ where word
   and (u.reference like :word_prefix or starts_with(u.idempotency_key, :word))
--@ after older
   and (u.opened_at, u.item_id collate "C") < (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::text)
--@ after older_or_same
   and (u.opened_at, u.item_id collate "C") <= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::text)
--@ after newer
   and (u.opened_at, u.item_id collate "C") > (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::text)
--@ after newer_or_same
   and (u.opened_at, u.item_id collate "C") >= (timestamptz 'epoch' + interval '1 microsecond' * :cursor_us::bigint, :cursor_id::text)
--@ after lighter
   and (k.weight, u.item_id collate "C") < (:cursor_weight::numeric, :cursor_id::text)
--@ after lighter_or_same
   and (k.weight, u.item_id collate "C") <= (:cursor_weight::numeric, :cursor_id::text)
--@ after heavier
   and (k.weight, u.item_id collate "C") > (:cursor_weight::numeric, :cursor_id::text)
--@ after heavier_or_same
   and (k.weight, u.item_id collate "C") >= (:cursor_weight::numeric, :cursor_id::text)
--@ order newest
 order by u.opened_at desc, u.item_id collate "C" desc
--@ order oldest
 order by u.opened_at, u.item_id collate "C"
--@ order first_newest
   and u.opened_at = any (array(select opened_at from hit order by 1 desc limit :limit))
 order by u.opened_at desc, u.item_id collate "C" desc
--@ order first_oldest
   and u.opened_at = any (array(select opened_at from hit order by 1 limit :limit))
 order by u.opened_at, u.item_id collate "C"
--@ order heaviest
 order by k.weight desc, u.item_id collate "C" desc
--@ order lightest
 order by k.weight, u.item_id collate "C"
