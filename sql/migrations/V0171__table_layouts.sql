-- What a table leaves unexplained, and who has confirmed that its provider's files may be read that way.
create table tekil.layout_question (
    file_id bigint not null,
    -- The same in every file that raises it: a column's name, and its kind of content or one of its words.
    question text not null,
    provider_id bigint not null,
    profile text not null,
    why text not null,
    reason jsonb,
    confirmed_by text,
    confirmed_at timestamptz,
    primary key (file_id, question),
    check ((confirmed_by is null) = (confirmed_at is null))
);
create index layout_question_provider on tekil.layout_question (provider_id, profile, question);
grant select on tekil.layout_question to tekil_engine;

-- Null for the files of releases that did not check a table's layout.
alter table tekil.settlement_file_all add column is_layout_checked boolean;

alter table tekil.desk_take
    drop constraint desk_take_kind_check,
    add constraint desk_take_kind_check check (kind in (
        'payment', 'refund', 'withdrawal', 'dispute', 'case', 'request', 'payout', 'file', 'suggestion', 'message',
        'failed_refund', 'referral', 'layout')) not valid;

insert into tekil.action_kind (kind, object, moves_money, needs_evidence, enabled, meaning) values
    ('confirm_layout', 'file', false, false, true, 'confirm the layout of a provider''s settlement files');
insert into tekil.action_right (kind, role, may_request, may_decide)
select 'confirm_layout', r.role, r.may_request, r.may_decide from tekil.action_right r where r.kind = 'apply_settlement';
insert into tekil.action_limit (limit_id, measure, kind, role, currency, value)
select concat_ws('.', l.measure, 'confirm_layout', l.role, l.currency), l.measure, 'confirm_layout', l.role, l.currency, l.value
  from tekil.action_limit l where l.kind = 'apply_settlement' and l.measure = 'valid_for';
insert into tekil.action_reason (kind, code, meaning) values
    ('confirm_layout', 'proved', 'the file was compared with the provider''s own figures'),
    ('confirm_layout', 'other', 'something else; the text says what');
