-- What the exports call a kind of posting.
create or replace function tekil.posting_title(kind text) returns text
    language sql immutable parallel safe
    return case kind when 'reversal' then 'refund' else replace(kind, '_', ' ') end;
revoke all on function tekil.posting_title from public;
