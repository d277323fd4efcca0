-- The engine that holds a fetch's lease. Once that engine has ended, the next one need not wait for the lease to expire.
alter table tekil.settlement_fetch add column leased_by uuid;
grant update (leased_by) on tekil.settlement_fetch to tekil_engine;
