-- The table profiles that read a provider's ($1) files before the shipped profiles were corrected. A custom one comes with its text.
select f.profile, p.content
  from (select distinct x.profile, x.profile_version from tekil.settlement_file x
         where x.provider_id = $1 and x.has_schema27_identity and x.state = 'imported' and x.format = 'csv') f
  left join tekil.settlement_profile p on p.name = f.profile and p.version = f.profile_version
 where f.profile_version is null or p.content is not null
 order by f.profile, f.profile_version
