-- Packs attempts into their pages. An attempt's row grows when it gets its response, so room for a HOT update of every
-- row left a third of each page empty for ever. VACUUM now hands the space of the open version to new rows.
alter table tekil.stored_attempt set (fillfactor = 100);
