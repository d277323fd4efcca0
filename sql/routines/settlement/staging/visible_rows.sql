-- The tables that an import fills in many transactions, without the rows of staged files. Routines and queries read
-- and write through these views. The condition is on an expression, which has no statistics, so the planner expects nearly all rows to
-- pass, even in a table with one file.
create or replace view tekil.settlement_file as select * from tekil.settlement_file_all r
 where coalesce(r.file_id, 0) <> all (array(select t.staged_file_id from tekil.settlement_turn t where t.staged_file_id is not null));
create or replace view tekil.settlement_line as select * from tekil.settlement_line_all r
 where coalesce(r.file_id, 0) <> all (array(select t.staged_file_id from tekil.settlement_turn t where t.staged_file_id is not null));
create or replace view tekil.settlement_match as select * from tekil.settlement_match_all r
 where coalesce(r.imported_with, 0) <> all (array(select t.staged_file_id from tekil.settlement_turn t where t.staged_file_id is not null));
create or replace view tekil.settlement_consequence as select * from tekil.settlement_consequence_all r
 where coalesce(r.file_id, 0) <> all (array(select t.staged_file_id from tekil.settlement_turn t where t.staged_file_id is not null));
create or replace view tekil.settlement_reject as select * from tekil.settlement_reject_all r
 where coalesce(r.file_id, 0) <> all (array(select t.staged_file_id from tekil.settlement_turn t where t.staged_file_id is not null));
create or replace view tekil.settlement_repeat as select * from tekil.settlement_repeat_all r
 where coalesce(r.file_id, 0) <> all (array(select t.staged_file_id from tekil.settlement_turn t where t.staged_file_id is not null));
create or replace view tekil.payout_line as select * from tekil.payout_line_all r
 where coalesce(r.file_id, 0) <> all (array(select t.staged_file_id from tekil.settlement_turn t where t.staged_file_id is not null));
create or replace view tekil.deposit as select * from tekil.deposit_all r
 where coalesce(r.file_id, 0) <> all (array(select t.staged_file_id from tekil.settlement_turn t where t.staged_file_id is not null));
create or replace view tekil.deposit_word as select * from tekil.deposit_word_all r
 where coalesce(r.imported_with, 0) <> all (array(select t.staged_file_id from tekil.settlement_turn t where t.staged_file_id is not null));
