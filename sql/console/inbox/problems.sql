-- The problems of the inbox; see console.problem_items. The filter selects items: a problem is listed if one of its
-- items matches, and a cluster has only the items that match. :scope is mine, others or all, and :sort is urgency, created,
-- amount, risk or deadline. Urgency puts overdue work first, then what is due before :day_end, with critical work first in each.
-- A page has the counts of both scopes, and the labels of all items, by which the console searches its own wording.
with item as materialized (
    select u.*, coalesce(true
{{where}}
           , false) as is_hit
      from console.problem_items() with ordinality u),
summed as (
    select coalesce(i.cluster, i.problem) collate "C" as key, count(*) as items, bool_or(i.cluster is not null) as is_cluster,
           min(i.rank * 4294967296 + i.ordinality) % 4294967296 as subject,
           min((not i.is_mine)::int * 4294967296 + i.ordinality) filter (where i.kind = 'request') % 4294967296 as request,
           min(i.opened_at) as opened_at, max(i.opened_at) as last_at, min(i.deadline_at) as deadline_at,
           bool_or(i.is_critical) as is_critical, bool_or(i.kind = 'referral') as is_referred,
           case when min(i.currency collate "C") = max(i.currency collate "C") then sum(i.amount_minor) end as sum_minor,
           max(i.assignee) filter (where i.kind <> 'request') as assignee, bool_or(i.assignee = session_user) as has_mine,
           bool_or(i.assignee is null) as has_unassigned
      from item i where i.is_hit or i.cluster is null
     group by 1 having bool_or(i.is_hit) and bool_or(i.step <> 'executing')),
problem as materialized (
    select case when g.is_many then p.key else s.problem end collate "C" as id, p.key, p.opened_at, p.last_at, p.is_critical,
           p.is_referred, case when g.is_many then p.items else 1 end as count, s.item_id as subject_id, r.item_id as request_id,
           case when g.is_many and s.kind <> 'message' then p.opened_at + interval '4 hours' else p.deadline_at end as deadline_at,
           case when g.is_many then p.sum_minor when r.cause = 'reverse_payment' then r.amount_minor
                else coalesce(s.amount_minor, r.amount_minor) end as amount_minor,
           coalesce(s.currency, r.currency) as currency, coalesce(s.exponent, r.exponent) as exponent, s.kind, s.cause, s.detail,
           s.reference, s.merchant, s.provider, s.idempotency_key,
           coalesce(r.step, s.step) as step, coalesce(r.role, s.role) as role,
           case when r.item_id is not null then r.assignee else coalesce(s.assignee, p.assignee) end as assignee,
           case when r.item_id is not null then r.is_mine
                when s.step = 'await_issuer' then false
                when g.is_many then p.has_mine is true or p.has_unassigned and s.is_mine
                else coalesce(coalesce(s.assignee, p.assignee) = session_user, s.is_mine) end as is_mine
      from summed p join item s on s.ordinality = p.subject left join item r on r.ordinality = p.request
     cross join lateral (select p.is_cluster and p.items > 1) g (is_many)),
listed as (
    select p.*, k.weight
      from problem p
     cross join lateral (select (date_part('epoch', p.deadline_at) * 1000)::bigint * 1000,
                                (date_part('epoch', p.opened_at) * 1000)::bigint * 1000) t (due_us, opened_us)
     cross join lateral (select case :sort::text
               when 'urgency' then t.due_us + 10000000000000000 * ((not p.is_critical)::int
                   + case when t.due_us < :as_of::bigint then 0 when t.due_us < :day_end::bigint then 2 else 4 end)
               when 'deadline' then t.due_us when 'created' then t.opened_us
               else coalesce(p.amount_minor * 10::numeric ^ (4 - p.exponent), 0)
                    * case :sort::text when 'risk' then greatest(:as_of::bigint - t.opened_us, 1) else 1 end end) k (weight)
     where case :scope::text when 'mine' then p.is_mine when 'others' then not p.is_mine else true end
{{after}}
),
counted as (
    select count(*) filter (where p.is_mine) as mine, count(*) filter (where not p.is_mine) as others,
           (select jsonb_agg(concat_ws(' ', l.kind, replace(coalesce(l.detail, ''), ' ', '_'), l.step, l.cause))::text
              from (select distinct i.kind, i.detail, i.step, i.cause from item i) l) as labels
      from problem p),
page as materialized (
    select * from listed p
{{order}}
     limit :limit),
member as (
    select coalesce(i.cluster, i.problem) collate "C" as key, (array_agg(i.item_id))[1 : 1000] as ids
      from item i
     where (i.is_hit or i.cluster is null) and i.rank < 20
       and jsonb_exists((select jsonb_object_agg(p.key, true) from page p), coalesce(i.cluster, i.problem))
     group by 1)
select p.id, p.weight::text, :as_of::bigint as as_of_us, n.mine, n.others, n.labels,
       (to_jsonb(p) || jsonb_build_object('item_ids', (select jsonb_object_agg(m.key, m.ids) from member m) -> p.key,
            'details', case when :with_details::boolean then to_jsonb(console.item_details(p.kind, split_part(p.subject_id, '/', 2))) end,
            'opened_us', (extract(epoch from p.opened_at) * 1000000)::bigint,
            'last_us', (extract(epoch from p.last_at) * 1000000)::bigint,
            'deadline_us', (extract(epoch from p.deadline_at) * 1000000)::bigint))::text as problem
  from page p, counted n
{{order}}
--@ shared u
--@ where role
   and u.role = :role
--@ where operation
   and :operation::uuid::text in (u.object_id, u.payment_id::text, split_part(u.problem, '/', 2))
--@ where payment
   and u.payment_id::text = lower(:payment)
--@ where words
   and not exists (
       select from jsonb_to_recordset(:words::jsonb) w (pattern text, amount text, labels jsonb, roles jsonb, invoice boolean)
        where not (concat_ws(' ', '', u.reference, u.merchant, u.provider, u.idempotency_key, u.assignee, u.currency, u.payment_id,
                             case when u.kind <> 'message' then u.object_id end) ilike '% ' || w.pattern
                   or jsonb_exists(w.labels, concat_ws(' ', u.kind, replace(coalesce(u.detail, ''), ' ', '_'), u.step, u.cause)) or jsonb_exists(w.roles, u.role)
                   or w.invoice and u.payment_id is not null or starts_with(u.amount_minor::text, w.amount) is true))
--@ where type
   and case u.kind when 'message' then u.object_id ilike '%\_' || replace(:type, '.', '') || '%' else u.cause = :type end
--@ where stage
   and u.kind = 'message' and u.cause = :stage
--@ where severity
   and u.kind = 'case' and u.is_critical = (:severity::text = 'critical')
--@ after older
   and (k.weight, p.id) < (:cursor_weight::numeric, :cursor_id::text)
--@ after older_or_same
   and (k.weight, p.id) <= (:cursor_weight::numeric, :cursor_id::text)
--@ after newer
   and (k.weight, p.id) > (:cursor_weight::numeric, :cursor_id::text)
--@ after newer_or_same
   and (k.weight, p.id) >= (:cursor_weight::numeric, :cursor_id::text)
--@ order newest
 order by p.weight desc, p.id desc
--@ order oldest
 order by p.weight, p.id
