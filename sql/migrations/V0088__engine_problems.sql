-- Problems that only an engine can see, such as its certificate or its disk.
create table tekil.engine_problem (
    instance_id uuid not null references tekil.engine_instance on delete cascade,
    kind        text not null references tekil.alarm_kind,
    cause       text not null,
    priority    int not null check (priority between 1 and 3),
    since       timestamptz not null default clock_timestamp(),
    primary key (instance_id, kind)
);
comment on table tekil.engine_problem is 'Each row is an alarm while its engine runs.';
grant select, insert, update, delete on tekil.engine_problem to tekil_engine;

insert into tekil.alarm_kind values
    ('audit_key', 'an engine lacks the audit log''s key'),
    ('audit_head', 'the audit log lacks its remembered head, or an engine cannot keep it'),
    ('connections', 'an engine is short of database connections'),
    ('certificate', 'the merchant API''s certificate expires'),
    ('disk_space', 'the database''s disk is nearly full');
