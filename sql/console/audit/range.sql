-- The sealed entries of a period, extended to the end of a seal: first and last number, and the hash before the first.
select r.first, (select min(c.number) from console.audit_chain c where c.number >= r.last and c.seal_first is not null),
       (select c.hash from console.audit_chain c where c.number = r.first - 1)
  from (select min(c.number) as first, max(c.number) as last from console.audit_chain c
         where c.at >= timestamptz 'epoch' + interval '1 microsecond' * :from_us::bigint
           and (:until_us::bigint = 0 or c.at < timestamptz 'epoch' + interval '1 microsecond' * :until_us::bigint)) r
