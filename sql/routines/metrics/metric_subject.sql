-- The names of the subjects of metric samples.
create or replace view tekil.metric_subject (scope, subject_id, name) as
select 'all', 0::bigint, ''
union all select 'merchant', m.merchant_id, m.name from tekil.merchant m
union all select 'provider', p.provider_id, p.name from tekil.provider p;
