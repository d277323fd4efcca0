-- Whether a text with this prefix lies in one of a segment's ranges: more of them start before its end than end before its start.
-- The ranges hold the first 48 characters, and each high has chr(1) appended.
create or replace function tekil.has_prefix(lows text[], highs text[], prefix text) returns boolean
    language sql immutable
    return width_bucket(rpad(prefix, 48, chr(1114111)) collate "C", lows) > width_bucket(left(prefix, 48) collate "C", highs);
revoke all on function tekil.has_prefix from public;
