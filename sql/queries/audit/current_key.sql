-- The id of the key that last signed a seal before entry $1 (null: at all). No row if none has.
select s.key_id from tekil.audit_seal s
 where s.key_id is not null and exists (select from tekil.audit_key) and s.last_number < coalesce($1::bigint, 9223372036854775807)
 order by s.last_number desc limit 1
