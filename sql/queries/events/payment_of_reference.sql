-- The payment whose charge has this id at the provider: a prepared charge's, or else a reference or an alias.
select operation_id
  from (select 1 as place, c.operation_id from tekil.prepared_charge c where c.provider_id = $1 and c.reference = $2
        union all
        select 2, a.operation_id from tekil.charge_alias a where a.provider_id = $1 and a.reference = $2
        union all
        select 3, a.operation_id from tekil.charge_alias a where a.provider_id = $1 and a.alias = $2) found
 order by place limit 1
