-- How many requests wait for this person (for those who decide nothing, how many wait at all), how many of their own are open, and how
-- many of those were sent back.
select (select count(*) from console.action_request r
         where r.state = 'pending' and not r.is_mine
           and (r.may_decide or not exists (select from console.action_kind k where k.may_decide))),
       (select count(*) from console.action_request r
         where r.is_mine and r.state in ('pending', 'approved', 'executing', 'unknown')) + b.returned, b.returned
  from (select count(*) as returned from console.action_request r where r.state = 'sent_back' and r.is_mine and r.is_returned) b
