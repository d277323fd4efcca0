-- The decline reasons of several periods, which are counted from 0 here, and each period's Failed payments.
select d.slot - 1, d.code, d.payments, (sum(d.payments) over (partition by d.slot))::bigint
  from console.insight_reasons(:froms::bigint[], :untils::bigint[],
           coalesce(:merchant::text, ''), coalesce(:provider::text, ''), coalesce(:currency::text, '')) d
 order by d.slot, d.payments desc, d.code
