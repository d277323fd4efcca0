-- Whose file this is: the provider of that name ($1); without one, whose payments its first lines name ($3, $4); else whoever may
-- write so ($2); else any. More than one row: it has to be named, since also a file that tells nothing proves something. The last
-- column: its lines are payments of another one than was named. Whether its files by this channel ($5) take effect; those that a person's
-- profile reads do so once a file that this very version ($6) has read was released.
with told as (
    select p.provider_id from tekil.payment p where p.operation_id = any ($3::uuid[])
    union select r.provider_id from tekil.refund r where r.refund_id = any ($3::uuid[])),
placed as (
    select v.provider_id, v.name,
           $5::text = any (v.settlement_trusted)
               and ($6::int is null or exists (select from tekil.settlement_file f
                                                where f.provider_id = v.provider_id and f.profile = $2 and f.profile_version = $6
                                                  and f.state = 'imported' and f.consequences = 'released')) as is_trusted,
           v.settlement_zone,
           to_char(v.settlement_cut_off, 'HH24:MI') as cut_off,
           case when $1::text <> '' then case when v.name = $1 then 0 end
                when v.provider_id in (select t.provider_id from told t) then 1
                when not exists (select from told) and v.provider_id in (
                     select p.provider_id from tekil.payment p where p.invoice_id = any ($4::text[])) then 2
                when coalesce(v.settlement_profile, $2) = $2 then 3 else 4 end as place
      from tekil.provider v where v.kind <> 'internal')
select p.provider_id, p.name, p.is_trusted, p.settlement_zone, p.cut_off,
       exists (select from told) and p.provider_id not in (select t.provider_id from told t)
  from placed p
 where p.place = (select min(o.place) from placed o) order by p.name
