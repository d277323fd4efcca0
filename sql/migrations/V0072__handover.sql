-- The handover summary: notes for the next shift, and the payments and refunds that stopped being Unknown since a given time.
alter table tekil.desk_note
    drop constraint desk_note_kind_check,
    add constraint desk_note_kind_check check (kind in ('payment', 'case', 'request', 'withdrawal', 'handover'));
create index desk_note_written on tekil.desk_note (at);
create index payment_state_change_known on tekil.payment_state_change (at) where from_status = 'Unknown';
create index refund_state_change_known on tekil.refund_state_change (at) where from_status = 'Unknown';
