-- Every kind of inbox item can be assigned and take notes. The checks only get wider, so existing rows need no validation.
alter table tekil.desk_take
    drop constraint desk_take_kind_check,
    add constraint desk_take_kind_check check (kind in (
        'payment', 'refund', 'withdrawal', 'dispute', 'case', 'request', 'payout', 'file', 'suggestion', 'message')) not valid;
alter table tekil.desk_note
    drop constraint desk_note_kind_check,
    add constraint desk_note_kind_check check (kind in (
        'payment', 'refund', 'withdrawal', 'dispute', 'case', 'request', 'payout', 'file', 'suggestion', 'message', 'handover')) not valid;
