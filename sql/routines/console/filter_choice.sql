-- needs: console/version
-- The names that filters offer. The currencies are those of the system accounts and the payment counters, so that no large table is read.
create view console.filter_choice as
select 'merchant' as field, m.name from tekil.merchant m
 union all
select 'provider', v.name from tekil.provider v
 union all
select 'currency', c.currency from (select t.currency from tekil.payment_total t union select f.currency from tekil.payment_flow f
                                    union select a.currency from tekil.account a where a.kind = 'system') c;
grant select on console.filter_choice to tekil_support, tekil_auditor, tekil_admin;
