-- needs: settlement/consequences/settlement_verdict settlement/matching/charge_window settlement/files/settlement_cover settlement/matching/is_refund_told operations/may_be_under_way operations/of_earlier_account compact/provider_attempt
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
revoke all on function tekil.judge_absences(bigint[]) from public;
grant execute on function tekil.judge_absences(bigint[]) to tekil_engine;
