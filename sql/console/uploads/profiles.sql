-- How sources write their files: one's own first, then those that are shipped.
select p.name, p.title, p.version, p.origin, p.state, p.problem, p.changed_by, p.changed_us, p.reason::text
  from console.settlement_profile p order by p.origin = 'shipped', p.name limit :limit
