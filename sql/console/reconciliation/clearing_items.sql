-- A page of open clearing items, by (since_us, item_id).
select i.item_id, i.since_us, i.kind, i.amount_minor, i.currency, i.exponent, i.provider, i.reference
  from console.clearing_item i
 where true
{{where}}
{{after}}
{{order}}
 limit :limit
--@ where unreported
   and i.kind in ('charge', 'refund', 'dispute', 'withdrawal')
--@ where unpaid
   and i.kind in ('reported', 'balance', 'payout')
--@ where differences
   and i.kind not in ('charge', 'refund', 'dispute', 'withdrawal', 'reported', 'balance', 'payout')
--@ after older
   and (i.since_us, i.item_id) < (:cursor_us::bigint, :cursor_id::text)
--@ after older_or_same
   and (i.since_us, i.item_id) <= (:cursor_us::bigint, :cursor_id::text)
--@ after newer
   and (i.since_us, i.item_id) > (:cursor_us::bigint, :cursor_id::text)
--@ after newer_or_same
   and (i.since_us, i.item_id) >= (:cursor_us::bigint, :cursor_id::text)
--@ order newest
 order by i.since_us desc, i.item_id desc
--@ order oldest
 order by i.since_us, i.item_id
