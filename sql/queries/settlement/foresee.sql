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
