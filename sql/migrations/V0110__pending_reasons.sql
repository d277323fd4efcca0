-- Why a provider keeps an operation pending. Null if it gave no reason.
alter table tekil.provider_report add column pending_reason text;
grant update (pending_reason) on tekil.provider_report to tekil_engine;
