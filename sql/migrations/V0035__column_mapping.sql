-- Jobs for the console's column mapping: a survey of a table, and a preview with a profile that is not saved yet.

alter table tekil.settlement_job
    drop constraint settlement_job_kind_check,
    add constraint settlement_job_kind_check check (kind in ('preview', 'import', 'survey')),
    add column sheet text check (length(sheet) between 1 and 200),
    add column header_row int check (header_row between 1 and 61),
    add column draft text check (length(draft) <= 65536),
    add constraint settlement_job_draft_kind_check check (draft is null or kind = 'preview' and profile is null),
    add constraint settlement_job_header_row_kind_check check (header_row is null or kind = 'survey');
comment on column tekil.settlement_job.sheet is 'Of a workbook. Null: detected.';
comment on column tekil.settlement_job.header_row is 'Null: guessed.';
comment on column tekil.settlement_job.draft is 'The text of an unsaved profile. Empty once it has expired.';
create index settlement_job_mapping on tekil.settlement_job (ended_at)
    where kind = 'survey' and result is not null or draft <> '';

drop function if exists tekil.start_job(tekil.operator, text, uuid, bigint, text);
