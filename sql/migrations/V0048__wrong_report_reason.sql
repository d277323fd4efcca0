-- A case that is closed for this reason has no extra charge.
insert into tekil.action_reason (kind, code, meaning) values ('close_case', 'report_wrong', 'the provider''s report is wrong');
