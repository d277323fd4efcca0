-- How many requests wait for this person (for those who decide nothing, how many wait at all), how many of their own are open, and how
-- many of those were sent back.
select count(*) filter (where r.state = 'pending' and not r.is_mine
                          and (r.may_decide or not exists (select from console.action_kind k where k.may_decide))),
       count(*) filter (where r.is_mine)
           + (select count(*) from console.action_request x where x.is_mine and x.state in ('approved', 'executing', 'unknown')),
       count(*) filter (where r.is_mine and r.state = 'sent_back')
  from console.action_request r where r.request_id = any (array(select i.object_id::uuid from console.inbox i where i.kind = 'request'))
