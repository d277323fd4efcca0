-- Existing merchants keep version 1 of the merchant API, and new ones get version 2.
alter table tekil.merchant add column api_version smallint not null default 1;
alter table tekil.merchant alter column api_version set default 2;
alter table tekil.merchant add constraint merchant_api_version check (api_version in (1, 2)) not valid;
