-- The bit of the slice that holds this time, in the segment with these edges.
create or replace function tekil.slice_bit(at timestamptz, edges timestamptz[]) returns bigint
    language sql immutable
    return 1::bigint << (width_bucket(at, edges) - 1);
revoke all on function tekil.slice_bit from public;
