-- Adds two histograms bucket by bucket. Null is the empty histogram.
create or replace function tekil.add_histograms(a bigint[], b bigint[]) returns bigint[]
    language plpgsql immutable parallel safe
    set search_path = pg_catalog
as $$
begin
    if a is null or b is null then
        return coalesce(a, b);
    end if;
    for i in 1 .. cardinality(a) loop
        a[i] := a[i] + b[i];
    end loop;
    return a;
end
$$;
revoke all on function tekil.add_histograms(bigint[], bigint[]) from public;
