-- A page of a merchant's disputes as JSON with their cursors, newest first, after the dispute $2; only of the status $4 and the
-- payment $5, where these are given. No row: the cursor is not this merchant's. An empty page is one row of nulls.
select e.body, e.dispute_id::text
  from (select) one
  left join tekil.dispute s on s.dispute_id = $2::uuid and s.merchant_id = $1
  left join lateral (
       select tekil.dispute_json(d) as body, d.dispute_id, d.opened_at from tekil.dispute d
        where d.merchant_id = $1 and (d.opened_at, d.dispute_id) < (coalesce(s.opened_at, 'infinity'), s.dispute_id)
          and d.status = coalesce(lower($4::text collate "C"), d.status) and d.operation_id = coalesce($5::uuid, d.operation_id)
        order by d.opened_at desc, d.dispute_id desc limit $3) e on true
 where $2::uuid is null or s.dispute_id is not null
 order by e.opened_at desc, e.dispute_id desc
