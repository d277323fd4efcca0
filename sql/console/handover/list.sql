-- A page of the handover: work items with their assignee and latest note, or (kind `note`) the notes written since the chosen time.
select h.id, h.kind, h.record_id, h.opened_us, h.closed_us, h.status, h.subject, h.facts::text, h.amount_minor, h.currency,
       case when h.kind = 'note' then n.written_by
            else (select t.taken_by from console.desk_item t where t.kind = h.desk_kind and t.object_id = h.desk_id) end as person,
       n.note, n.written_by
  from (select w.kind || '/' || w.item_id as id, w.kind, case w.kind when 'refund' then w.item_id else w.record_id end as record_id,
               (extract(epoch from coalesce(w.opened_at, w.closed_at)) * 1000000)::bigint as opened_us,
               (extract(epoch from w.closed_at) * 1000000)::bigint as closed_us, w.status, w.subject, w.facts, w.amount_minor, w.currency,
               w.desk_kind, w.desk_id, null::bigint as note_id
          from console.handover(timestamptz 'epoch' + interval '1 microsecond' * :since_us::bigint) w
        union all
        select 'note/' || x.note_id, 'note', x.object_id, x.at_us, null, x.kind,
               (select r.reference from console.record r
                 where r.record_id = case when x.kind in ('payment', 'refund', 'withdrawal', 'dispute') then x.object_id::uuid end),
               null, null, null, x.kind, x.object_id, x.note_id
          from console.note x where x.at >= timestamptz 'epoch' + interval '1 microsecond' * :since_us::bigint) h
  left join lateral (select x.note, x.written_by from console.note x
                      where x.kind = h.desk_kind and x.object_id = h.desk_id and x.note_id <= coalesce(h.note_id, x.note_id)
                      order by x.note_id desc limit 1) n on true
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ where waiting
   and h.kind <> 'note' and h.closed_us is null
--@ where opened
   and h.kind <> 'note' and h.opened_us >= :since_us::bigint
--@ where closed
   and h.kind <> 'note' and h.closed_us is not null
--@ where notes
   and h.kind = 'note'
--@ after older
   and (h.opened_us, h.id) < (:cursor_us::bigint, :cursor_id::text)
--@ after older_or_same
   and (h.opened_us, h.id) <= (:cursor_us::bigint, :cursor_id::text)
--@ after newer
   and (h.opened_us, h.id) > (:cursor_us::bigint, :cursor_id::text)
--@ after newer_or_same
   and (h.opened_us, h.id) >= (:cursor_us::bigint, :cursor_id::text)
--@ order newest
 order by h.opened_us desc, h.id desc
--@ order oldest
 order by h.opened_us, h.id
