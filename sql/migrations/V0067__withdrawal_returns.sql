-- A file may report a return by a payout's status, without a line.

alter table tekil.withdrawal
    drop column return_line_id cascade,
    add column is_returned_by_file boolean not null default false;
comment on column tekil.withdrawal.is_returned_by_file is 'Settlement files are the only evidence of its return, so a void can undo it.';
drop function if exists tekil.return_withdrawal(uuid, text, text, uuid, bigint);
