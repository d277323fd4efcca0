-- A large settlement file is imported in many short transactions, and its rows stay hidden until the last one. Each table that those
-- transactions write becomes NAME_all, and NAME is a view without the rows of staged files.
alter table tekil.settlement_turn
    add column staged_file_id bigint references tekil.settlement_file,
    add column is_abandoned boolean not null default false,
    add column has_withdrawn boolean not null default false;
create unique index settlement_turn_staged on tekil.settlement_turn (staged_file_id) where staged_file_id is not null;
comment on column tekil.settlement_turn.staged_file_id is
    'The file whose rows are hidden. Each transaction of its import clears this first and sets it again last, so only the import sees them.';
comment on column tekil.settlement_turn.is_abandoned is 'The rows of the staged file are being deleted, and its import cannot continue.';
comment on column tekil.settlement_turn.has_withdrawn is 'The import has withdrawn a held file, so it can only commit as a whole.';

alter table tekil.settlement_match add column imported_with bigint;
alter table tekil.deposit_word add column imported_with bigint;
comment on column tekil.settlement_match.imported_with is 'The file whose import made the match, if that could have been staged.';
comment on column tekil.deposit_word.imported_with is 'The file that has the word. The deposit may be from an earlier one.';
create index deposit_word_import on tekil.deposit_word (imported_with) where imported_with is not null;

create table tekil.settlement_slice (
    file_id bigint not null references tekil.settlement_file,
    last_line bigint not null,
    payout_parts jsonb not null,
    loose_lines bigint[] not null,
    primary key (file_id, last_line)
);
comment on table tekil.settlement_slice is 'Subtotals of a staged file, which its last transaction adds up and deletes.';
comment on column tekil.settlement_slice.loose_lines is 'The lines that are not in the subtotals.';
grant select, insert, delete on tekil.settlement_slice to tekil_engine;

-- The last transaction of an import finds these few lines without reading the whole file.
create index settlement_line_outgoing on tekil.settlement_line (file_id)
    where kind in ('withdrawal', 'withdrawal_return', 'payout') or provider_type = 'payout_reversal';

drop function if exists tekil.match_settlement(bigint), tekil.note_absences(bigint);

do $$
declare
    staged record;
    routine regprocedure;
begin
    -- The routines are created again, for the row types of the views.
    while true loop
        select p.oid into routine from pg_proc p
         where p.proargtypes::oid[] && array['tekil.settlement_file'::regtype, 'tekil.settlement_line'::regtype]::oid[] limit 1;
        exit when not found;
        execute format('drop function %s cascade', routine);
    end loop;
    for staged in
        select * from (values ('settlement_file', 'file_id'), ('settlement_line', 'file_id'), ('settlement_match', 'imported_with'),
                              ('settlement_consequence', 'file_id'), ('settlement_reject', 'file_id'), ('settlement_repeat', 'file_id'),
                              ('payout_line', 'file_id'), ('deposit', 'file_id'), ('deposit_word', 'imported_with')) t (name, file_column)
    loop
        execute format('alter table tekil.%I rename to %I', staged.name, staged.name || '_all');
        execute format('revoke all on tekil.%I from tekil_engine', staged.name || '_all');
        execute format('create view tekil.%I as select * from tekil.%I r where coalesce(r.%I, 0) <> all (array('
                       'select t.staged_file_id from tekil.settlement_turn t where t.staged_file_id is not null))',
                       staged.name, staged.name || '_all', staged.file_column);
        execute format('grant select, insert on tekil.%I to tekil_engine', staged.name);
    end loop;
end
$$;
grant update on tekil.settlement_file, tekil.settlement_consequence to tekil_engine;
grant update (payment_id, refund_id, named_by) on tekil.settlement_line to tekil_engine;
grant delete on tekil.settlement_match to tekil_engine;
