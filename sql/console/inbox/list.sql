-- A page of the inbox, by time or by weight: the amount (whatever its currency), the amount times its age at :as_of if that is not 0,
-- or with :by_deadline the time left. With it come the count of all pages, whether the assignee is signed out, and whether an engine
-- runs that makes status inquiries.
-- The first page by time takes its last row's time from `hit`, so that it reads only its own rows in full.
with hit as materialized (
    select u.opened_at from console.inbox u where true
{{where}}
)
select page.item_id, page.opened_us, page.weight::text, :as_of::bigint, (select count(*) from hit),
       (select exists (select from console.engine_instance e where e.state = 'running' and 'recovery' = any (e.roles))),
       page.assignee <> all (array(select a.usename::text from pg_stat_activity a where a.datname = current_database() and a.usename is not null))
           and page.assignee is not null,
       to_jsonb(page)::text, console.file_says((select console.file_evidence()), page.object_id, page.provider, page.currency, page.amount_minor),
       page.provider = any (array(select v.name from console.provider v where v.can_inquiry))
  from (select u.*, k.weight from console.inbox u
         cross join lateral (select case when :by_deadline::boolean then coalesce((u.details ->> 'deadline_us')::numeric, 9e18)
                                         else coalesce(u.amount_minor * 10::numeric ^ (4 - u.exponent), 0)
                                              * case :as_of::bigint when 0 then 1 else greatest(:as_of::bigint - u.opened_us, 1) end end) k (weight)
         where true
{{where}}
{{after}}
{{order}}
         limit :limit) page
--@ where unknown
   and u.kind in ('payment', 'refund', 'withdrawal')
--@ where kind
   and u.kind = :kind
--@ where assignee
   and case :assignee::text when 'me' then u.assignee = session_user when 'nobody' then u.assignee is null else u.assignee = :assignee end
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
   and u.record_id = :operation_id::uuid
--@ where word
   and (u.reference like :word_prefix or starts_with(u.idempotency_key, :word))
--@ where invoice
   and u.reference = :invoice
--@ where invoice_prefix
   and u.reference like :invoice_prefix
--@ where key
   and u.idempotency_key = :key
--@ where key_prefix
   and u.idempotency_key like :key_prefix
--@ where merchant
   and u.merchant = :merchant
--@ where provider
   and u.provider = :provider
--@ where currency
   and u.currency = :currency
--@ where amount_over
   and u.amount_minor > :amount_over::numeric * 10::numeric ^ u.exponent
--@ where amount_from
   and u.amount_minor >= :amount_from::numeric * 10::numeric ^ u.exponent
--@ where amount_under
   and u.amount_minor < :amount_under::numeric * 10::numeric ^ u.exponent
--@ where amount_to
   and u.amount_minor <= :amount_to::numeric * 10::numeric ^ u.exponent
--@ where amount
   and u.amount_minor = :amount::numeric * 10::numeric ^ u.exponent
--@ where created_from
   and u.opened_at >= timestamptz 'epoch' + interval '1 microsecond' * :created_from::bigint
--@ where created_before
   and u.opened_at < timestamptz 'epoch' + interval '1 microsecond' * :created_before::bigint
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
   and u.opened_at >= (select min(h.opened_at) from (select opened_at from hit order by 1 desc limit :limit) h)
 order by u.opened_at desc, u.item_id collate "C" desc
--@ order first_oldest
   and u.opened_at <= (select max(h.opened_at) from (select opened_at from hit order by 1 limit :limit) h)
 order by u.opened_at, u.item_id collate "C"
--@ order heaviest
 order by k.weight desc, u.item_id collate "C" desc
--@ order lightest
 order by k.weight, u.item_id collate "C"
